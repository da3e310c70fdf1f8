package org.gridspace.graph;

import java.io.NotSerializableException;

/**
 * Thrown when an object graph contains an object that cannot be used in another process. The message gives the path to
 * the object and suggests an alternative. Nothing was sent.
 */
public final class CannotTravel extends NotSerializableException {
    private static final long serialVersionUID = 1L;

    private final boolean isAboutThreads;

    CannotTravel(String message, boolean isAboutThreads) {
        super(message);
        this.isAboutThreads = isAboutThreads;
    }

    /** Returns whether the rejected object runs or coordinates threads, like an executor, a future or a latch. */
    public boolean isAboutThreads() {
        return isAboutThreads;
    }
}
