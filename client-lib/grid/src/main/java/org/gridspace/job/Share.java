package org.gridspace.job;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gridspace.annotation.Internal;

/**
 * One owner's usage of a worker, as listed in the worker's registration. Times are in milliseconds. Immutable.
 *
 * @param owner the owner whose jobs used the worker
 * @param weight the owner's weight relative to other owners
 * @param recentMillis the owner's recent usage, which determines who is served next
 * @param totalMillis the owner's total usage
 * @param owedMillis the time that this owner has contributed to the worker's owner and that has not been repaid
 */
@Internal
public record Share(Owner owner, int weight, long recentMillis, long totalMillis, long owedMillis) {
    /** The worker registration attribute that lists the shares, one per line. */
    public static final String ATTRIBUTE = "shares";

    /** The folder with the files of shares and votes, below the {@linkplain OwnerSecret#stateFolder state folder}. */
    public static final String FOLDER = "shares";

    /** The maximum number of shares in a registration. */
    public static final int MOST = 32;

    private static final Pattern LINE = Pattern.compile("(\\S+ \\S+) (\\d{1,7}) (\\d{1,16}) (\\d{1,16}) (\\d{1,16})");

    /** Formats shares as the value of {@link #ATTRIBUTE}. */
    public static String told(List<Share> all) {
        return all.stream().limit(MOST).map(Share::line).collect(Collectors.joining("\n"));
    }

    /** Parses the shares from registration attributes. Malformed lines are skipped. */
    public static List<Share> of(Map<String, String> attributes) {
        return attributes
                .getOrDefault(ATTRIBUTE, "")
                .lines()
                .limit(MOST)
                .flatMap(line -> read(line).stream())
                .toList();
    }

    /** Returns the components of this share, separated by spaces. */
    public String line() {
        return owner.told() + " " + weight + " " + recentMillis + " " + totalMillis + " " + owedMillis;
    }

    /** Parses the format of {@link #line}. Returns empty if the line is malformed. */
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
