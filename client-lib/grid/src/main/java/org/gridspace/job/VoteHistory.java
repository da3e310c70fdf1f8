package org.gridspace.job;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;

/**
 * The votes from which each {@link OwnerRecord} follows, as they count at one moment. Not thread-safe.
 *
 * <p>A job whose results vary outvotes all owners in turn. An outvoted result therefore counts only if no job of the same
 * name has outvoted any of the owners who contradicted it.
 */
@Internal
public final class VoteHistory {
    private static final double HALF_LIFE_MILLIS = Duration.ofDays(7).toMillis();

    /** The weight below which a vote is dropped, after four half-lives. */
    private static final double MIN_WEIGHT = 1.0 / 16;

    private static final Pattern AGREED = Pattern.compile("agreed (\\d{1,16}) (\\S+) (\\d{1,16}\\.\\d+)");
    private static final Pattern OUTVOTED =
            Pattern.compile("outvoted (\\d{1,16}) (\\S+) (\\S+) (true|false) (\\S+) (.*)");

    private final long nowMillis;
    private final Map<String, Double> agreed = new TreeMap<>();
    private final List<Outvoted> outvoted = new ArrayList<>();

    /**
     * One result that other owners have contradicted.
     *
     * @param by the owners who agreed on another result
     * @param excludes whether the run has excluded the owner
     * @param run the ID of the job
     * @param job the name of the job, without line breaks
     */
    public record Outvoted(long atMillis, String owner, List<String> by, boolean excludes, String run, String job) {
        private String line() {
            return "outvoted " + atMillis + " " + owner + " " + String.join(",", by) + " " + excludes + " " + run + " "
                    + job;
        }
    }

    /** Parses the format of {@link #lines}. Malformed lines are skipped. */
    VoteHistory(Stream<String> lines, long nowMillis) {
        this.nowMillis = nowMillis;
        lines.forEach(this::parse);
        agreed.values().removeIf(count -> count < MIN_WEIGHT);
        outvoted.removeIf(each -> weight(each.atMillis) < MIN_WEIGHT);
    }

    private void parse(String line) {
        Matcher good = AGREED.matcher(line);
        Matcher bad = OUTVOTED.matcher(line);
        if (good.matches()) {
            addAgreed(good.group(2), Double.parseDouble(good.group(3)) * weight(Long.parseLong(good.group(1))));
        } else if (bad.matches()) {
            add(new Outvoted(
                    Long.parseLong(bad.group(1)),
                    bad.group(2),
                    List.of(bad.group(3).split(",")),
                    Boolean.parseBoolean(bad.group(4)),
                    bad.group(5),
                    bad.group(6)));
        }
    }

    List<String> lines() {
        return Stream.concat(
                        agreed.entrySet().stream()
                                .map(each -> String.format(
                                        Locale.ROOT, "agreed %d %s %.9f", nowMillis, each.getKey(), each.getValue())),
                        outvoted.stream().map(Outvoted::line))
                .toList();
    }

    private double weight(long atMillis) {
        return Math.pow(0.5, Math.max(0, nowMillis - atMillis) / HALF_LIFE_MILLIS);
    }

    /** Adds results that other owners have confirmed. */
    public void addAgreed(String owner, double count) {
        agreed.merge(owner, count, Double::sum);
    }

    /** Adds a result that other owners have contradicted. */
    public void add(Outvoted result) {
        outvoted.add(result);
    }

    /** Clears an owner's record, and leaves all others as they are. */
    public void forget(String owner) {
        outvoted.retainAll(Set.copyOf(counted())); // or those that the owner's votes have cancelled would count
        outvoted.removeIf(each -> each.owner.equals(owner));
        agreed.remove(owner);
    }

    private List<Outvoted> counted() {
        Map<String, Set<String>> byJob =
                outvoted.stream().collect(groupingBy(Outvoted::job, mapping(Outvoted::owner, toSet())));
        return outvoted.stream()
                .filter(each -> each.by.stream().noneMatch(Objects.requireNonNull(byJob.get(each.job))::contains))
                .toList();
    }

    /** Returns the records that have not faded away, sorted by owner. */
    public List<OwnerRecord> records() {
        Map<String, List<Outvoted>> byOwner = counted().stream().collect(groupingBy(Outvoted::owner));
        return Stream.concat(agreed.keySet().stream(), byOwner.keySet().stream())
                .distinct()
                .sorted()
                .map(owner -> recordOf(owner, byOwner.getOrDefault(owner, List.of())))
                .filter(each -> each.agreed() + each.outvoted() > 0)
                .toList();
    }

    private OwnerRecord recordOf(String owner, List<Outvoted> results) {
        return OwnerRecord.of(
                owner,
                Math.round(agreed.getOrDefault(owner, 0.0)),
                Math.round(results.stream()
                        .mapToDouble(each -> weight(each.atMillis))
                        .sum()),
                results.stream().map(Outvoted::run).distinct().count(),
                results.stream().filter(Outvoted::excludes).map(Outvoted::job).reduce("", (_, later) -> later));
    }
}
