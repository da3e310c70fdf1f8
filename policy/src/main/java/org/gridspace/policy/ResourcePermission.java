package org.gridspace.policy;

import java.security.BasicPermission;

/**
 * Limits a job's use of a resource, as in {@code permission org.gridspace.policy.ResourcePermission "memory", "96m"}.
 * {@link Resource} defines the names. The worker converts these permissions to limits of the sandbox process; no
 * code of the JDK checks them.
 */
public final class ResourcePermission extends BasicPermission {
    private static final long serialVersionUID = 1L;

    private final Resource resource;
    private final long amount;

    /**
     * Creates a permission from its target and actions in a policy file.
     *
     * @throws IllegalArgumentException if the resource is unknown or the amount is invalid
     */
    public ResourcePermission(String name, String amount) {
        super(name);
        this.resource = Resource.named(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown resource '" + name + "': it must be one of " + Resource.names()));
        this.amount = resource.amount(amount);
    }

    /** Returns the limited resource. */
    public Resource resource() {
        return resource;
    }

    /** Returns the limit, in the unit of the resource. */
    public long amount() {
        return amount;
    }

    @Override
    public String getActions() {
        return resource.format(amount);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ResourcePermission that && resource == that.resource && amount == that.amount;
    }

    @Override
    public int hashCode() {
        return resource.hashCode() * 31 + Long.hashCode(amount);
    }
}
