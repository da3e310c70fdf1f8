package org.gridspace.viewer.sight;

import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Member;
import org.gridspace.server.access.Needs;
import org.gridspace.server.access.Right;
import org.jspecify.annotations.Nullable;

/**
 * What somebody may do in a space through the console, which the space itself knows only as the console's member. Immutable.
 *
 * @param member null for who may do whatever that one may
 */
public record Permission(@Nullable Member member, Set<Right> rights, String space) {
    /** The space decides. */
    public static final Permission AS_THIS_PROCESS = new Permission(null, Set.of(), "");

    /**
     * Goes on with that right.
     *
     * @throws PolicyDenied without it
     */
    public void require(Right right) {
        if (member != null && !rights.contains(right)) {
            throw new PolicyDenied(right.lackedBy(member, space));
        }
    }

    void requireToWrite(EntryType type) {
        require(Right.WRITE);
        Needs.toWrite(type, rights).forEach(this::require);
    }
}
