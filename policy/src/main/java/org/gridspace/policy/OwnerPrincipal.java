package org.gridspace.policy;

import java.security.Principal;

/**
 * Stands for a worker's owner in a policy file. The permissions of {@code grant principal
 * org.gridspace.policy.OwnerPrincipal "self"} apply only to tasks that are proven to come from that owner. Immutable.
 *
 * @param name always {@value #SELF}
 */
public record OwnerPrincipal(String name) implements Principal {
    /** The only name of this principal. */
    public static final String SELF = "self";

    @Override
    public String getName() {
        return name;
    }
}
