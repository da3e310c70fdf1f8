package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A sample of what the machine has left for simulated nodes. The benchmark must leave room for other programs, which
 * could otherwise start no thread. Immutable.
 *
 * @param threads the number of threads of all processes
 * @param maxThreads the lowest limit on that number
 * @param freeBytes the available memory
 * @param maxFiles the limit on the open files of one process
 */
public record MachineCapacity(long threads, long maxThreads, long freeBytes, long maxFiles) {
    private static final int THREADS_PER_NODE = 20;
    private static final int FILES_PER_NODE = 30;
    private static final int TRACKER_FILES_PER_NODE = 4;
    private static final long BYTES_PER_NODE = 12 << 20;
    private static final long BASE_BYTES = 1L << 30;
    private static final long RESERVED_BYTES = 256 << 20;
    private static final double PLANNED_SHARE = 0.75;
    private static final double HIGHEST_SHARE = 0.85;

    /**
     * Samples this machine.
     *
     * @throws IOException if the system is not Linux
     */
    public static MachineCapacity read() throws IOException {
        Path limits = Path.of("/proc/self/limits");
        if (!Files.exists(Path.of("/proc/self/io"))) {
            throw new IOException("the scale rows need the process counters of Linux in /proc");
        }
        long maxThreads = Math.min(
                ProcessCounters.number(limits, "Max processes"),
                Math.min(limit("/proc/sys/kernel/pid_max"), limit("/proc/sys/kernel/threads-max")));
        return new MachineCapacity(
                Long.parseLong(Files.readString(Path.of("/proc/loadavg")).split("[ /]", -1)[4]),
                Math.min(maxThreads, limit("/sys/fs/cgroup/pids.max")),
                ProcessCounters.number(Path.of("/proc/meminfo"), "MemAvailable:") << 10,
                ProcessCounters.number(limits, "Max open files"));
    }

    private static long limit(String file) throws IOException {
        return Files.isReadable(Path.of(file)) ? ProcessCounters.number(Path.of(file), "") : Long.MAX_VALUE;
    }

    /** Returns why the given number of nodes does not fit, if it does not. */
    public Optional<String> refusal(int nodes) {
        long byThreads = (long) (maxThreads * PLANNED_SHARE - threads) / THREADS_PER_NODE;
        long byMemory = (freeBytes - BASE_BYTES) / BYTES_PER_NODE;
        long files = Math.max(
                (long) TRACKER_FILES_PER_NODE * nodes,
                (long) FILES_PER_NODE * nodes / SimulatedGrid.processesFor(nodes));
        if (nodes > byThreads) {
            return fits(
                    byThreads,
                    "a node has about " + THREADS_PER_NODE + " threads, and the machine allows " + maxThreads
                            + " in all (kernel.pid_max, ulimit -u)");
        } else if (nodes > byMemory) {
            return fits(
                    byMemory,
                    "a node needs about " + (BYTES_PER_NODE >> 20) + " MiB of memory, and " + (freeBytes >> 20)
                            + " MiB are available");
        } else if (files > maxFiles) {
            return Optional.of(
                    "a process needs about " + files + " open files, but may have only " + maxFiles + " (ulimit -n)");
        }
        return Optional.empty();
    }

    private static Optional<String> fits(long nodes, String reason) {
        return Optional.of("at most " + Math.max(0, nodes) + " nodes fit on this machine, because " + reason);
    }

    /** Returns what the machine is running out of, if anything. A running benchmark must then stop. */
    Optional<String> shortage() {
        if (threads > maxThreads * HIGHEST_SHARE) {
            return Optional.of("the machine has " + threads + " threads, and allows only " + maxThreads);
        }
        return freeBytes < RESERVED_BYTES
                ? Optional.of("the machine has only " + (freeBytes >> 20) + " MiB of memory left")
                : Optional.empty();
    }
}
