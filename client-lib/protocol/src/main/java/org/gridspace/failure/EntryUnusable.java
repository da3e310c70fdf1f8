package org.gridspace.failure;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an entry was found but cannot be converted to an object in this process, because a class is missing, is
 * incompatible or is not allowed.
 *
 * <p>A take has not lost the entry: the message says where it is. Do not write it back. {@link #happened()} returns
 * {@code YES}, and {@link #isRetrySafe()} returns false.
 */
@PublicApi
public final class EntryUnusable extends GridException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a detail message and a cause.
     *
     * @param message the detail message
     * @param cause the cause, or null if there is none
     */
    public EntryUnusable(String message, @Nullable Throwable cause) {
        super(message, cause, Happened.YES, false);
    }
}
