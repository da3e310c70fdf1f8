package org.gridspace.benchmarks.grid;

import com.example.benchmark.TaskProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.CpuTimeSample;
import org.gridspace.benchmarks.process.TemporaryFolder;

/** Owns the processes and the temporary files of one grid that a task benchmark has started. Confined to one thread. */
final class Session implements AutoCloseable {
    /** The time that a service or a program may need to become ready. */
    static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
    private static final long SAMPLE_MILLIS = 100;
    private static final double IDLE_CPU_MILLIS = 25;
    private static final int MAX_SAMPLES = 20;
    private static final double KIB_PER_MB = 1e6 / 1024;

    private final TemporaryFolder folder;
    private final Map<String, ChildProcess> processes = new LinkedHashMap<>();

    Session() throws IOException {
        folder = TemporaryFolder.create("gs"); // short, because Ray keeps Unix sockets in it
    }

    /** Returns a directory that is deleted with this session. */
    Path folder() {
        return folder.path();
    }

    /** Starts a process, after stopping any other that has the same name. */
    ChildProcess start(String name, Command command) throws IOException {
        stop(name);
        ChildProcess process = ChildProcess.start(name, command.words(), command.environment());
        processes.put(name, process);
        return process;
    }

    /** Stops the named process, if it exists, and all processes that it has started. */
    void stop(String name) {
        ChildProcess process = processes.remove(name);
        if (process != null) {
            stop(process, descendants(process));
        }
    }

    private static void stop(ChildProcess process, List<ProcessHandle> started) {
        process.close();
        awaitExit(started);
        started.forEach(ProcessHandle::destroyForcibly);
    }

    /** Asks the named {@link TaskProgram} to exit, and returns the seconds until its process has ended. */
    double timeExit(String name) throws IOException, InterruptedException {
        ChildProcess process = Objects.requireNonNull(processes.remove(name), name);
        List<ProcessHandle> started = descendants(process); // they cannot be found after the exit
        try {
            long start = System.nanoTime();
            process.send(TaskProgram.EXIT);
            process.awaitExit(START_TIMEOUT);
            return (System.nanoTime() - start) / 1e9;
        } finally {
            stop(process, started);
        }
    }

    /** Gives processes time to clean up or to write a class archive. A zombie has no command, and counts as exited. */
    private static void awaitExit(List<ProcessHandle> started) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < EXIT_TIMEOUT.toNanos()
                && started.stream().anyMatch(each -> each.info().command().isPresent())) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS));
        }
    }

    /**
     * Samples the CPU time of the processes and of all that they have started, such as sandboxes.
     *
     * @throws IOException if there are no processes, or on systems other than Linux
     */
    CpuTimeSample cpuTime() throws IOException {
        return CpuTimeSample.ofTrees(
                processes.values().stream().map(ChildProcess::pid).toList());
    }

    /** Waits for at most two seconds until the processes are almost idle. Does not wait on systems other than Linux. */
    void awaitIdle() {
        try {
            for (int i = 0; i < MAX_SAMPLES; i++) {
                CpuTimeSample before = cpuTime();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS));
                if (cpuTime().millisSince(before) < IDLE_CPU_MILLIS) {
                    return;
                }
            }
        } catch (IOException e) {
            // there are no processes, or their CPU times are not available
        }
    }

    /**
     * Returns the peak resident memory in MB of each process, and of the largest process that it has started, which for
     * a worker is its sandbox. Empty on systems other than Linux.
     */
    Map<String, Double> peakMemory() {
        Map<String, Double> peaks = new LinkedHashMap<>();
        processes.forEach((name, process) -> {
            peaks.put(name, peakMemory(process.pid()));
            for (ProcessHandle started : descendants(process)) {
                peaks.merge("sandbox of " + name, peakMemory(started.pid()), Math::max);
            }
        });
        peaks.values().removeIf(peak -> peak == 0);
        return peaks;
    }

    private static double peakMemory(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / KIB_PER_MB)
                    .sum();
        } catch (IOException e) {
            return 0; // the process has exited, or this is not Linux
        }
    }

    private static List<ProcessHandle> descendants(ChildProcess process) {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
    }

    /** Stops the processes, the newest first, and deletes the files. */
    @Override
    public void close() throws IOException {
        List<String> names = new ArrayList<>(processes.keySet());
        for (int i = names.size() - 1; i >= 0; i--) {
            stop(names.get(i));
        }
        try {
            folder.close();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot delete " + folder.path() + ": " + e.getCause(), e);
        }
    }
}
