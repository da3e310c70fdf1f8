package org.gridspace.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Java that a worker runs tasks on, as its registration tells it. Immutable.
 *
 * @param feature its feature version
 * @param level the sandbox that tasks have there
 * @param isOpen whether anybody's tasks run there, and not only those of the worker's user
 */
public record OfferedJava(int feature, SandboxDemand level, boolean isOpen) {
    /** The attribute of a registration: {@code 17 full all, 25 os own}. Workers of the first release have none. */
    public static final String ATTRIBUTE = "java";

    private static final Pattern ONE = Pattern.compile("(\\d{1,4}) (\\w+) (all|own)");

    /** All that a worker has, as it tells them. */
    public static String told(List<OfferedJava> all) {
        return all.stream().map(OfferedJava::toString).collect(Collectors.joining(", "));
    }

    /** What a registration tells, in its order; what can't be read is left out. */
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

    /** {@code 25 os own}. */
    @Override
    public String toString() {
        return feature + " " + level + (isOpen ? " all" : " own");
    }
}
