package org.gridspace.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gridspace.annotation.Internal;

/**
 * A Java version on which a worker can run tasks, as listed in the worker's registration. Immutable.
 *
 * @param feature the Java feature version
 * @param level the sandbox level that tasks get on this version
 * @param isOpen whether tasks of any owner may run on it, rather than only those of the worker's user
 */
@Internal
public record OfferedJava(int feature, SandboxDemand level, boolean isOpen) {
    /**
     * The worker registration attribute that lists the versions, such as {@code 17 full all, 25 os own}.
     */
    public static final String ATTRIBUTE = "java";

    private static final Pattern ONE = Pattern.compile("(\\d{1,4}) (\\w+) (all|own)");

    /** Formats a worker's Java versions as the value of {@link #ATTRIBUTE}. */
    public static String told(List<OfferedJava> all) {
        return all.stream().map(OfferedJava::toString).collect(Collectors.joining(", "));
    }

    /** Parses the Java versions from registration attributes, in the listed order. Malformed items are skipped. */
    public static List<OfferedJava> of(Map<String, String> attributes) {
        List<OfferedJava> all = new ArrayList<>();
        for (MatchResult one :
                ONE.matcher(attributes.getOrDefault(ATTRIBUTE, "")).results().toList()) {
            Optional<SandboxDemand> level = SandboxDemand.of(one.group(2));
            level.ifPresent(known -> all.add(new OfferedJava(
                    Integer.parseInt(one.group(1)), known, one.group(3).equals("all"))));
        }
        return all;
    }

    /**
     * Returns the Java on which a worker would run a task that is compiled for the given version: the oldest one that is new enough.
     *
     * @param worker the worker's registration attributes
     */
    public static Optional<OfferedJava> forTask(Map<String, String> worker, int java) {
        return forTask(of(worker), java);
    }

    static Optional<OfferedJava> forTask(List<OfferedJava> all, int java) {
        return all.stream().filter(one -> one.feature >= java).findFirst();
    }

    /** Returns whether a task that demands a sandbox level may run on this Java. {@code isOwn} is true if the worker's user owns the task. */
    public boolean takes(SandboxDemand demand, boolean isOwn) {
        return demand.isMetBy(level) && (isOpen || isOwn);
    }

    /** Returns the form used in registrations, such as {@code 25 os own}. */
    @Override
    public String toString() {
        return feature + " " + level + (isOpen ? " all" : " own");
    }
}
