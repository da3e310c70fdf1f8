package org.gridspace.discovery;

import java.util.Optional;
import org.gridspace.vocabulary.HostPort;

/**
 * Where a member answers others that ask who is there. Immutable.
 *
 * @param circle tells grids apart that have no keys, as a port that is remembered may be another's by now; empty for a door that somebody has named
 */
record Door(HostPort place, String circle) {
    /** The attribute of a registration that has it. */
    static final String ATTRIBUTE = "peer";

    private static final int LONGEST = 300;

    /** That of a member, if it has one. */
    static Optional<Door> of(MemberInfo member) {
        return parse(member.attributes().getOrDefault(ATTRIBUTE, ""));
    }

    /** Reads {@link #toString}; empty for anything else. */
    static Optional<Door> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || text.length() > LONGEST || text.chars().anyMatch(c -> c <= ' ')) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Door(HostPort.parse(text.substring(0, slash)), text.substring(slash + 1)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return place + "/" + circle;
    }
}
