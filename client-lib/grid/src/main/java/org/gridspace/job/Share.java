package org.gridspace.job;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What one owner has had of a worker, as the worker's registration tells it. Times are in milliseconds. Immutable.
 *
 * @param weight how much it is to get beside others
 * @param recentMillis what it has used of late, which decides
 * @param totalMillis what it has ever used
 * @param owedMillis what it has given to the worker's owner, and hasn't got back
 */
public record Share(Owner owner, int weight, long recentMillis, long totalMillis, long owedMillis) {
    /** The attribute of a worker's registration: a line for each. */
    public static final String ATTRIBUTE = "shares";

    /** So many are told at most. */
    public static final int MOST = 32;

    private static final Pattern LINE = Pattern.compile("(\\S+ \\S+) (\\d{1,7}) (\\d{1,16}) (\\d{1,16}) (\\d{1,16})");

    /** As the attribute has them. */
    public static String told(List<Share> all) {
        return all.stream().limit(MOST).map(Share::line).collect(Collectors.joining("\n"));
    }

    /** What a registration tells; what can't be read is left out. */
    public static List<Share> of(Map<String, String> attributes) {
        return attributes
                .getOrDefault(ATTRIBUTE, "")
                .lines()
                .limit(MOST)
                .flatMap(line -> read(line).stream())
                .toList();
    }

    /** Its components, with blanks between them. */
    public String line() {
        return owner.told() + " " + weight + " " + recentMillis + " " + totalMillis + " " + owedMillis;
    }

    /** Reads a {@link #line}; empty if it is none. */
    public static Optional<Share> read(String line) {
        return Optional.of(LINE.matcher(line))
                .filter(Matcher::matches)
                .map(parts -> new Share(
                        Owner.of(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        Long.parseLong(parts.group(4)),
                        Long.parseLong(parts.group(5))));
    }
}
