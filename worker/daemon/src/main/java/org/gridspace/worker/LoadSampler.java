package org.gridspace.worker;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.TokenBucket;
import org.gridspace.disk.ControlGroup;
import org.gridspace.job.JobNeeds;
import org.jspecify.annotations.Nullable;

/**
 * Measures the processor load and the memory of a worker's machine or container. Publishing them costs a registration,
 * so only a clear change is published, and in the long run one per minute. Confined to one thread, except for {@link
 * #attribute}.
 */
final class LoadSampler {
    static final long PERIOD_MILLIS = 5_000;

    private static final int CPU_STEP_PERCENT = 10;
    private static final int MEMORY_STEPS = 20;
    private static final long PAUSE_SECONDS = 60;
    private static final int BURST = 5;
    private static final long MEGABYTE = 1_000_000;
    private static final Pattern MEMORY =
            Pattern.compile("MemTotal: +(\\d{1,15}) kB.*?MemAvailable: +(\\d{1,15}) kB", Pattern.DOTALL);

    private final ControlGroup group;
    private final TokenBucket budget;
    private boolean hasSampled;
    private long sampledNanos;
    private long busyMicros;
    private volatile @Nullable Load published;

    record Load(long cpuPercent, int cores, long usedBytes, long memoryBytes) {}

    LoadSampler(ControlGroup group, long nowNanos) {
        this.group = group;
        this.budget = new TokenBucket(1, BURST * PAUSE_SECONDS, nowNanos);
    }

    /** Returns the value of the attribute {@link JobNeeds#LOAD}, or an empty string if there is none yet. */
    String attribute() {
        Load load = published;
        return load == null
                ? ""
                : load.cpuPercent + "% of " + load.cores + " cores, " + load.usedBytes / MEGABYTE + "/"
                        + load.memoryBytes / MEGABYTE + " MB";
    }

    /** Measures the time since the previous call, and returns whether the attribute has changed. */
    boolean sample(long nowNanos) {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)) {
            return false;
        }
        int cores = system.getAvailableProcessors();
        long busy = group.busyMicros(cores);
        double cpu = busy < 0 ? system.getCpuLoad() : (busy - busyMicros) * 1e3 / (nowNanos - sampledNanos);
        boolean isKnown = hasSampled && cpu >= 0 && busy < 0 == busyMicros < 0;
        hasSampled = true;
        sampledNanos = nowNanos;
        busyMicros = busy;
        long total = system.getTotalMemorySize();
        long memory = Math.min(total, group.memoryBytes());
        long used = Math.max(0, Math.min(memory, memory - freeBytes(system, total)));
        return isKnown
                && offer(
                        new Load(
                                Math.min(100, Math.round(100 * cpu)),
                                Math.min(cores, group.processors()),
                                used,
                                memory),
                        nowNanos);
    }

    /** Java counts the file cache as used, so its figure is needed only for other systems and the limits of cgroup v1. */
    private long freeBytes(OperatingSystemMXBean system, long totalBytes) {
        long inGroup = group.freeBytes();
        Matcher linux = MEMORY.matcher(memoryInfo());
        boolean isComplete =
                linux.find() && (inGroup < Long.MAX_VALUE || Long.parseLong(linux.group(1)) << 10 <= totalBytes);
        return isComplete ? Math.min(inGroup, Long.parseLong(linux.group(2)) << 10) : system.getFreeMemorySize();
    }

    private String memoryInfo() {
        try {
            return Files.readString(group.root().resolve("proc/meminfo"));
        } catch (IOException notLinux) {
            return "";
        }
    }

    /** Adopts a measurement if it is worth a registration, and returns whether it is. */
    boolean offer(Load load, long nowNanos) {
        Load last = published;
        boolean isDue = (last == null
                        || Math.abs(load.cpuPercent - last.cpuPercent) >= CPU_STEP_PERCENT
                        || Math.abs(load.usedBytes - last.usedBytes) > load.memoryBytes / MEMORY_STEPS
                        || load.cores != last.cores
                        || load.memoryBytes != last.memoryBytes)
                && budget.tryTake(PAUSE_SECONDS, nowNanos);
        published = isDue ? load : last;
        return isDue;
    }
}
