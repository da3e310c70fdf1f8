package org.gridspace.policy;

/**
 * The permissions and limits that a policy gives the tasks of the worker's owner. Immutable.
 *
 * @param profile the plain grants together with those for the {@link OwnerPrincipal}
 * @param hasShare whether the heap is a slot's share of the worker's memory, if that exceeds the profile's limit
 */
public record OwnerGrant(SandboxProfile profile, boolean hasShare) {
    /** The amount of {@link Resource#MEMORY} that stands for a slot's share. */
    public static final String SHARE = "share";
}
