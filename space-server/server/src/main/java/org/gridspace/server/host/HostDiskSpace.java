package org.gridspace.server.host;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.log.CommandLog;

/**
 * The free and total disk space of a host's data directory, as advertised to trackers. Free space is rounded down to a
 * multiple of 1% of the total, so that the value rarely changes. Immutable.
 *
 * @param free the free space in bytes
 * @param size the total space in bytes, or 0 if unknown
 */
public record HostDiskSpace(long free, long size) {
    /** The value for a host that does not report its disk space. */
    public static final HostDiskSpace UNKNOWN = new HostDiskSpace(0, 0);

    /** The name of the attribute that holds the value, for example {@code 76000/252000 MB}. */
    static final String ATTRIBUTE = "disk";

    private static final long MEGABYTE = 1_000_000;
    private static final int STEPS = 100;
    private static final Pattern TEXT = Pattern.compile("(\\d{1,12})/(\\d{1,12}) MB");

    /** Measures the disk that contains a directory. */
    static HostDiskSpace of(Path directory) {
        CommandLog.Disk disk = CommandLog.Disk.of(directory);
        long step = Math.max(1, disk.size() / STEPS);
        return new HostDiskSpace(disk.free() / step * step, disk.size());
    }

    /** Parses the value that a host advertises. */
    public static HostDiskSpace in(MemberInfo host) {
        Matcher text = TEXT.matcher(host.attributes().getOrDefault(ATTRIBUTE, ""));
        return text.matches()
                ? new HostDiskSpace(Long.parseLong(text.group(1)) * MEGABYTE, Long.parseLong(text.group(2)) * MEGABYTE)
                : UNKNOWN;
    }

    /** Formats the value for the attribute. */
    String text() {
        return free / MEGABYTE + "/" + size / MEGABYTE + " MB";
    }
}
