package org.gridspace.server.host;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.log.CommandLog;

/**
 * How much room there is where a host keeps its replicas, as trackers know it: to a hundredth of the whole, so that it's seldom news. Immutable.
 *
 * @param free bytes that are free
 * @param size how many there are altogether; 0 if that isn't known
 */
public record HostDisk(long free, long size) {
    /** Of a host that doesn't say. */
    public static final HostDisk UNKNOWN = new HostDisk(0, 0);

    /** The attribute with which a host says it: {@code 76000/252000 MB}. */
    static final String ATTRIBUTE = "disk";

    private static final long MEGABYTE = 1_000_000;
    private static final int STEPS = 100;
    private static final Pattern TEXT = Pattern.compile("(\\d{1,12})/(\\d{1,12}) MB");

    /** That of a directory. */
    static HostDisk of(Path directory) {
        CommandLog.Disk disk = CommandLog.Disk.of(directory);
        long step = Math.max(1, disk.size() / STEPS);
        return new HostDisk(disk.free() / step * step, disk.size());
    }

    /** What a host says of itself. */
    public static HostDisk in(MemberInfo host) {
        Matcher text = TEXT.matcher(host.attributes().getOrDefault(ATTRIBUTE, ""));
        return text.matches()
                ? new HostDisk(Long.parseLong(text.group(1)) * MEGABYTE, Long.parseLong(text.group(2)) * MEGABYTE)
                : UNKNOWN;
    }

    /** As it stands in the attribute. */
    String text() {
        return free / MEGABYTE + "/" + size / MEGABYTE + " MB";
    }
}
