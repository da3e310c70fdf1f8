package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the limits of this process's control group (cgroup v2), as a container or a systemd unit sets them. Java
 * reports these limits itself, but JDK releases without the fix for JDK-8347811 fail to detect the limits on some Linux
 * kernels of version 6.12 or later. Immutable.
 *
 * @param root the root of the file system, which has {@code proc} and {@code sys}
 */
public record ControlGroup(Path root) {
    private static final String UNIFIED = "0::/";

    /** Returns the control group of this process. */
    public static ControlGroup own() {
        return new ControlGroup(Path.of("/"));
    }

    /** Returns the number of cores that this process can use, taking its CPU quota into account. */
    public static int availableProcessors() {
        return Math.min(Runtime.getRuntime().availableProcessors(), own().processors());
    }

    /** Returns the lowest memory limit of the group and the groups above it, in bytes; {@link Long#MAX_VALUE} if there is none. */
    public long memoryBytes() {
        return groups().stream().mapToLong(ControlGroup::memoryLimit).min().orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the lowest limit on processes and threads of the group, the groups above it and the kernel;
     * {@link Long#MAX_VALUE} if none is known.
     */
    public long maxProcesses() {
        return Stream.concat(
                        groups().stream().map(group -> group.resolve("pids.max")),
                        Stream.of("pid_max", "threads-max").map(root.resolve("proc/sys/kernel")::resolve))
                .mapToLong(file -> number(file, "", Long.MAX_VALUE))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /**
     * Returns how many more bytes the memory limits allow, counting the inactive file cache as free; {@link Long#MAX_VALUE}
     * if there is no limit.
     */
    public long freeBytes() {
        return groups().stream()
                .filter(group -> memoryLimit(group) < Long.MAX_VALUE)
                .mapToLong(group -> memoryLimit(group)
                        - number(group.resolve("memory.current"), "", 0)
                        + number(group.resolve("memory.stat"), "inactive_file ", 0))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns how many more bytes this group can get before the kernel must kill a process, whether for a limit or for the whole
     * machine; {@link Long#MAX_VALUE} if that is unknown. All of the file cache counts as free, and so does the machine's swap space.
     */
    public long obtainableBytes() {
        Path info = root.resolve("proc/meminfo");
        long available = number(info, "MemAvailable:", -1);
        Path zfs = root.resolve("proc/spl/kstat/zfs/arcstats"); // Linux does not count this cache as available
        long zfsCache = Math.max(0, number(zfs, "size ", 0) - number(zfs, "c_min ", 0));
        long ofMachine = available < 0 ? Long.MAX_VALUE : ((available + number(info, "SwapFree:", 0)) << 10) + zfsCache;
        return groups().stream()
                .filter(group -> memoryLimit(group) < Long.MAX_VALUE)
                .mapToLong(group -> memoryLimit(group) - occupiedBytes(group))
                .reduce(ofMachine, Math::min);
    }

    /** Returns the bytes that the processes of a group and their files in memory take, which the kernel cannot drop. */
    public static long occupiedBytes(Path group) {
        Path use = group.resolve("memory.stat");
        return number(use, "anon ", 0) + number(use, "shmem ", 0);
    }

    /**
     * Returns the lowest CPU quota of the group and its ancestors, rounded up to whole cores; {@link Integer#MAX_VALUE}
     * if there is none.
     */
    public int processors() {
        return lowestQuota().map(group -> (int) Math.ceil(quota(group))).orElse(Integer.MAX_VALUE);
    }

    /**
     * Returns a counter that advances as fast as a clock while the lowest CPU quota is fully used; -1 if there is no quota.
     *
     * @param cores the number of cores, which limits the use of a higher quota
     */
    public long busyMicros(int cores) {
        return lowestQuota()
                .map(group ->
                        (long) (number(group.resolve("cpu.stat"), "usage_usec ", 0) / Math.min(cores, quota(group))))
                .orElse(-1L);
    }

    private Optional<Path> lowestQuota() {
        return groups().stream().filter(group -> quota(group) > 0).min(Comparator.comparing(ControlGroup::quota));
    }

    /** Returns the CPU quota of a group in cores, or 0 if it has none. */
    private static double quota(Path group) {
        return lines(group.resolve("cpu.max")).stream()
                .filter(line -> line.matches("[1-9]\\d{0,17} [1-9]\\d{0,17}"))
                .map(line -> line.split(" ", 2))
                .mapToDouble(words -> Double.parseDouble(words[0]) / Double.parseDouble(words[1]))
                .sum();
    }

    private static long memoryLimit(Path group) {
        return number(group.resolve("memory.max"), "", Long.MAX_VALUE);
    }

    /** Returns the number that follows the given label at the start of a line. */
    private static long number(Path file, String label, long otherwise) {
        return lines(file).stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()).replace("kB", "").strip())
                .map(words -> words.substring(words.lastIndexOf(' ') + 1))
                .filter(digits -> digits.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(otherwise);
    }

    /** Returns the directories of this group and of its ancestors. */
    private List<Path> groups() {
        List<Path> found = new ArrayList<>();
        Path top = root.resolve("sys/fs/cgroup");
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            if (line.startsWith(UNIFIED)) {
                Path group = top.resolve(line.substring(UNIFIED.length())).normalize();
                for (Path each = group; each != null && each.startsWith(top); each = each.getParent()) {
                    found.add(each);
                }
            }
        }
        return found;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException noSuchLimit) {
            return List.of();
        }
    }
}
