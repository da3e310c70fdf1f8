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
 * The processor time that the threads of some processes have had so far, as Linux counts it: to the nanosecond, where a process's
 * own sum is kept in hundredths of a second. Immutable.
 */
public final class ProcessorTime {
    private static final double NANOS_A_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<Path, Long> nanos;

    private ProcessorTime(Map<Path, Long> nanos) {
        this.nanos = Map.copyOf(nanos);
    }

    /** Of a process and all that it started. */
    public static ProcessorTime ofTree(long pid) throws IOException {
        return ofTrees(List.of(pid));
    }

    /** Of these processes and all that they started. */
    public static ProcessorTime ofTrees(Collection<Long> pids) throws IOException {
        Stream<Long> started = pids.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(ProcessHandle::descendants)
                .map(ProcessHandle::pid);
        return of(Stream.concat(pids.stream(), started).toList());
    }

    /** Of the just-in-time compilers in all that this process has started. */
    static ProcessorTime ofCompilers() throws IOException {
        Map<Path, Long> nanos = threads(
                ProcessHandle.current().descendants().map(ProcessHandle::pid).toList());
        nanos.keySet().removeIf(thread -> !isCompiler(thread));
        return new ProcessorTime(nanos);
    }

    private static boolean isCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains(" CompilerThre"); // Linux cuts the name
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    /** Of these processes. */
    public static ProcessorTime of(Collection<Long> pids) throws IOException {
        Map<Path, Long> nanos = threads(pids);
        if (nanos.isEmpty()) {
            throw new IOException("/proc says nothing about processor time");
        }
        return new ProcessorTime(nanos);
    }

    private static Map<Path, Long> threads(Collection<Long> pids) throws IOException {
        Map<Path, Long> nanos = new HashMap<>();
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", pid + "", "task"))) {
                for (Path thread : threads) {
                    read(thread, nanos);
                }
            } catch (NoSuchFileException | NotDirectoryException e) {
                // it has ended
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

    /** What they have had since then, in milliseconds; without the last of threads that have ended meanwhile. */
    public double millisSince(ProcessorTime earlier) {
        long sum = 0;
        for (Map.Entry<Path, Long> thread : nanos.entrySet()) {
            sum += thread.getValue() - earlier.nanos.getOrDefault(thread.getKey(), 0L);
        }
        return sum / NANOS_A_MILLI;
    }
}
