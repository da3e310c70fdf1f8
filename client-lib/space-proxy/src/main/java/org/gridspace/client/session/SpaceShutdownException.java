package org.gridspace.client.session;

import org.gridspace.common.StackTraces;

/**
 * Signals that a space has been destroyed, or that an in-memory space has shut down in an orderly way, as a temporary space does
 * when its program ends.
 */
public final class SpaceShutdownException extends SessionEndedException {
    private static final long serialVersionUID = 1L;

    SpaceShutdownException(String reason) {
        super(reason, true);
    }

    /** Returns whether a request has failed because its space has shut down. */
    public static boolean isCauseOf(Throwable failure) {
        return StackTraces.causes(failure).stream().anyMatch(SpaceShutdownException.class::isInstance);
    }
}
