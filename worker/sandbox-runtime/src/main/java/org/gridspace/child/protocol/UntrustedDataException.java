package org.gridspace.child.protocol;

import java.io.IOException;

/**
 * Signals that untrusted data was refused or could not be read. Data is untrusted if no trusted process has
 * authenticated it.
 */
public final class UntrustedDataException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the message of its cause. */
    public UntrustedDataException(Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
