package org.gridspace.failure;

import org.gridspace.annotation.PublicApi;

/**
 * The cause of a call's failure once the value of its resident cannot be recovered. The message gives the reason. All
 * further calls of that resident fail in the same way.
 *
 * <p>{@link #happened()} returns {@code UNKNOWN}, and {@link #isRetrySafe()} returns false.
 */
@PublicApi
public final class ResidentLost extends GridException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a detail message.
     *
     * @param message the detail message
     */
    public ResidentLost(String message) {
        super(message, null, Happened.UNKNOWN, false);
    }
}
