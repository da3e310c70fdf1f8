package org.gridspace.client;

import org.gridspace.annotation.Internal;

/**
 * Thrown when a held entry is committed or renewed after its lease has expired or it has been released. Nothing was
 * written. The entry is back in the space or has been taken by another client, so retrying does not help.
 */
@Internal
public final class HoldLost extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message that identifies the held entry. */
    public HoldLost(String message) {
        super(message);
    }
}
