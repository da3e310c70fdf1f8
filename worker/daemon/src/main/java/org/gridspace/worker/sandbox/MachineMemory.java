package org.gridspace.worker.sandbox;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.gridspace.disk.ControlGroup;

/** Determines the amount of memory that a worker's sandbox processes may use. Stateless. */
public final class MachineMemory {
    /** Minimum memory limit for all sandbox processes together, in bytes. */
    public static final long MIN_BYTES = 64L << 20;

    private MachineMemory() {}

    /** Returns three quarters of the machine's memory or of the container's cgroup limit, in bytes. */
    public static long threeQuarters() {
        long all = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : Runtime.getRuntime().maxMemory() * 4; // the default heap is a quarter of RAM
        return Math.max(MIN_BYTES, Math.min(all, ControlGroup.own().memoryBytes()) / 4 * 3);
    }
}
