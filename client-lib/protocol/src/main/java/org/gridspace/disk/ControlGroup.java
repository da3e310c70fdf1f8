package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
        long least = Long.MAX_VALUE;
        for (String limit : settings("memory.max")) {
            if (limit.matches("\\d{1,18}")) {
                least = Math.min(least, Long.parseLong(limit));
            }
        }
        return least;
    }

    /**
     * Returns the lowest CPU quota of the group and its ancestors, rounded up to whole cores; {@link Integer#MAX_VALUE}
     * if there is none.
     */
    public int processors() {
        long least = Integer.MAX_VALUE;
        for (String limit : settings("cpu.max")) {
            if (limit.matches("[1-9]\\d{0,17} [1-9]\\d{0,17}")) {
                long quota = Long.parseLong(limit.substring(0, limit.indexOf(' ')));
                long period = Long.parseLong(limit.substring(limit.indexOf(' ') + 1));
                least = Math.min(least, (quota + period - 1) / period);
            }
        }
        return (int) least;
    }

    /**
     * Returns the lines of the named file in this group's directory and in each ancestor's. Unreadable files are
     * skipped.
     */
    private List<String> settings(String name) {
        List<String> found = new ArrayList<>();
        Path top = root.resolve("sys/fs/cgroup");
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            if (line.startsWith(UNIFIED)) {
                Path group = top.resolve(line.substring(UNIFIED.length())).normalize();
                for (Path each = group; each != null && each.startsWith(top); each = each.getParent()) {
                    found.addAll(lines(each.resolve(name)));
                }
            }
        }
        return found;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException | SecurityException noSuchLimit) {
            return List.of();
        }
    }
}
