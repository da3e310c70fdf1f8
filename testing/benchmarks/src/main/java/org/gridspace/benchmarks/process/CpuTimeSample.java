package org.gridspace.benchmarks.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A sample of the CPU time that the threads of some processes have used. Linux reports per-thread times in nanoseconds,
 * but per-process totals only in hundredths of a second. Immutable.
 */
public final class CpuTimeSample {
    private static final double NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    /** A process's total is the sum of its user and system time, each rounded down to a hundredth of a second. */
    private static final long TOTAL_ERROR_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Map<Path, Long> nanos;

    /** The total of each process, by the directory that lists its threads. Includes the threads that have exited. */
    private final Map<Path, Long> totalNanos;

    private CpuTimeSample(Map<Path, Long> nanos, Map<Path, Long> totalNanos) {
        this.nanos = Map.copyOf(nanos);
        this.totalNanos = Map.copyOf(totalNanos);
    }

    /** Samples a process and its descendants. */
    public static CpuTimeSample ofTree(long pid) throws IOException {
        return ofTrees(List.of(pid));
    }

    /** Samples the given processes and their descendants. */
    public static CpuTimeSample ofTrees(Collection<Long> pids) throws IOException {
        Stream<Long> started = pids.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(ProcessHandle::descendants)
                .map(ProcessHandle::pid);
        return of(Stream.concat(pids.stream(), started).toList());
    }

    /** Samples the JIT compiler threads in all descendants of this process. */
    static CpuTimeSample ofCompilers() throws IOException {
        Map<Path, Long> nanos = threads(
                ProcessHandle.current().descendants().map(ProcessHandle::pid).toList());
        nanos.keySet().removeIf(thread -> !isCompiler(thread));
        return new CpuTimeSample(nanos, Map.of());
    }

    private static boolean isCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains(" CompilerThre"); // Linux truncates thread names
        } catch (IOException e) {
            return false; // the thread has exited
        }
    }

    /** Samples the given processes. */
    public static CpuTimeSample of(Collection<Long> pids) throws IOException {
        Map<Path, Long> nanos = threads(pids);
        if (nanos.isEmpty()) {
            throw new IOException("cannot read CPU times from /proc");
        }
        Map<Path, Long> totalNanos = new HashMap<>();
        for (long pid : pids) {
            ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .ifPresent(total -> totalNanos.put(threadDirectory(pid), total.toNanos()));
        }
        return new CpuTimeSample(nanos, totalNanos);
    }

    private static Path threadDirectory(long pid) {
        return Path.of("/proc", Long.toString(pid), "task");
    }

    private static Map<Path, Long> threads(Collection<Long> pids) throws IOException {
        Map<Path, Long> nanos = new HashMap<>();
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(threadDirectory(pid))) {
                for (Path thread : threads) {
                    read(thread, nanos);
                }
            } catch (NoSuchFileException | NotDirectoryException e) {
                // the process has exited
            }
        }
        return nanos;
    }

    private static void read(Path thread, Map<Path, Long> nanos) throws IOException {
        try {
            String counted = Files.readString(thread.resolve("schedstat"));
            nanos.put(thread, Long.parseLong(counted.substring(0, counted.indexOf(' '))));
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
        }
    }

    /**
     * Returns the CPU time used since an earlier sample, in milliseconds. Threads that have exited in between are
     * counted with an error of up to 40 ms per process. Processes that have exited are not counted.
     */
    public double millisSince(CpuTimeSample earlier) {
        Map<Path, Long> byProcess = new HashMap<>();
        nanos.forEach((thread, used) ->
                byProcess.merge(thread.getParent(), used - earlier.nanos.getOrDefault(thread, 0L), Long::sum));
        totalNanos.forEach((process, total) -> byProcess.merge(
                process,
                Math.max(0, total - earlier.totalNanos.getOrDefault(process, 0L) - TOTAL_ERROR_NANOS),
                Math::max));
        return byProcess.values().stream().mapToLong(Long::longValue).sum() / NANOS_PER_MILLI;
    }
}
