package org.gridspace.client.session;

import java.util.Objects;
import java.util.stream.Stream;

/** Signals that an in-memory space has shut down in an orderly way, as a temporary space does when its program ends. */
public final class SpaceShutdownException extends SessionEndedException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_CAUSES = 20;

    SpaceShutdownException(String reason) {
        super(reason, true);
    }

    /** Returns whether a request has failed because its space has shut down. */
    public static boolean isCauseOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(SpaceShutdownException.class::isInstance);
    }
}
