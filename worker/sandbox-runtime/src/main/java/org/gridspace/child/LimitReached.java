package org.gridspace.child;

/**
 * Thrown by the security manager when a job exceeds a limit of the policy. A task may catch it and continue; if it
 * propagates out of the task, the sandbox process exits. The job's classes can see it only as a
 * {@link SecurityException}. Immutable.
 */
public final class LimitReached extends SecurityException {
    private static final long serialVersionUID = 1L;

    private final String limit;

    /** @param limit the name of the limit, as in policy files */
    public LimitReached(String limit, String message) {
        super(message);
        this.limit = limit;
    }

    public String limit() {
        return limit;
    }
}
