package org.gridspace.worker;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.disk.ControlGroup;

/** How much memory a worker's children may take. No state. */
public final class MachineMemory {
    /** The least that a worker's children may have together. */
    static final long LEAST = 64L << 20;

    private static final Pattern SIZE = Pattern.compile("(\\d{1,12})([kmg]?)");

    private MachineMemory() {}

    /** Three quarters of what the machine has, or the container (its control group's limit), in bytes. */
    static long threeQuarters() {
        long all = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : Runtime.getRuntime().maxMemory() * 4; // the JVM takes a quarter by itself
        return Math.max(LEAST, Math.min(all, ControlGroup.own().memoryBytes()) / 4 * 3);
    }

    /**
     * Reads a size such as {@code 2g}, {@code 1500m} or a number of bytes.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static long parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException(
                    "a size is a number of bytes, or one with k, m or g, such as 2g; not " + text);
        }
        int shift = switch (size.group(2)) {
            case "k" -> 10;
            case "m" -> 20;
            case "g" -> 30;
            default -> 0;
        };
        long number = Long.parseLong(size.group(1));
        if (number > Long.MAX_VALUE >> shift) {
            throw new IllegalArgumentException(text + " is more than any machine has");
        }
        return number << shift;
    }
}
