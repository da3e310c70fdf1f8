package org.gridspace.sandbox.runtime.protocol;

import java.io.IOException;

/** Signals that the other side of the pipe violated the frame protocol. Nothing more may be read from the pipe. */
public sealed class BadFrameException extends IOException permits JvmCrashException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line description of the violation. */
    public BadFrameException(String message) {
        super(message);
    }
}
