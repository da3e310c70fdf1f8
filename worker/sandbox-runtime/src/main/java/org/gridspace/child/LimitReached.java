package org.gridspace.child;

/**
 * A job asked its guard for more than the policy gives it. A task may catch it and go on with what it has; when it leaves
 * the task, the child ends. The job's classes know it as a {@link SecurityException} only. Immutable.
 */
final class LimitReached extends SecurityException {
    private static final long serialVersionUID = 1L;

    private final String limit;

    /**
     * Names the limit.
     *
     * @param limit as in policy files
     */
    LimitReached(String limit, String message) {
        super(message);
        this.limit = limit;
    }

    String limit() {
        return limit;
    }
}
