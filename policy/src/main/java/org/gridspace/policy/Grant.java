package org.gridspace.policy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One {@code grant} block of a policy file. Immutable.
 *
 * @param codeBase the code to which the grant applies; null for all code
 * @param at the position at which the block starts
 * @param permissions the granted permissions, in order
 * @param isForOwner whether the grant names the {@link OwnerPrincipal}
 */
public record Grant(
        @Nullable String codeBase, PolicyFilePosition at, List<PermissionEntry> permissions, boolean isForOwner) {
    /** Copies the list. */
    public Grant {
        permissions = List.copyOf(permissions);
    }

    /** Creates a grant for all tasks. */
    public Grant(@Nullable String codeBase, PolicyFilePosition at, List<PermissionEntry> permissions) {
        this(codeBase, at, permissions, false);
    }
}
