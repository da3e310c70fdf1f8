package org.gridspace.worker.sandbox;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.gridspace.disk.ControlGroup;

/** Determines the amount of memory that a worker's sandbox processes may use. Stateless. */
public final class MachineMemory {
    /** Minimum memory limit for all sandbox processes together, in bytes. */
    public static final long MIN_BYTES = 64L << 20;

    /** Memory that a worker keeps for itself even if its sandbox processes are configured to get all, in bytes. */
    private static final long WORKER_BYTES = 512L << 20;

    private MachineMemory() {}

    /** Returns three quarters of the machine's memory or of the container's cgroup limit, in bytes. */
    public static long threeQuarters() {
        return Math.max(MIN_BYTES, total() / 4 * 3);
    }

    /**
     * Returns the most that all sandbox processes may really use, which leaves room for the worker. It can exceed the
     * configured memory, which counts neither programs nor all limits of the owner's tasks. All sizes are in bytes.
     */
    static long sharedLimit(long configured, long total) {
        return Math.max(total / 4 * 3, Math.min(configured, total - WORKER_BYTES));
    }

    /** Returns the machine's memory or the container's cgroup limit, in bytes. */
    static long total() {
        long all = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : Runtime.getRuntime().maxMemory() * 4; // the default heap is a quarter of RAM
        return Math.min(all, ControlGroup.own().memoryBytes());
    }
}
