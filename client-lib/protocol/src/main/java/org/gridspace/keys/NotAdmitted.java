package org.gridspace.keys;

import java.io.IOException;
import java.io.InterruptedIOException;
import javax.net.ssl.SSLException;

/** One side of a connection doesn't accept the other; the message says why, and what to do. Nothing was said on it. */
public final class NotAdmitted extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isForGood;

    /** For what may be put right, as a clock. */
    public NotAdmitted(String reason) {
        this(reason, false);
    }

    NotAdmitted(String reason, boolean isForGood) {
        super(reason);
        this.isForGood = isForGood;
    }

    /** Whether a member is revoked. */
    public boolean isForGood() {
        return isForGood;
    }

    /** What to throw for a handshake that has failed: the refusal behind it, or what else it may mean. */
    public static IOException ofHandshake(Object place, IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotAdmitted refusal) {
                return new NotAdmitted(place + ": " + refusal.getMessage());
            }
        }
        return failure instanceof InterruptedIOException
                ? failure
                : new SSLException(
                        place
                                + " broke the handshake off: it is ending, or too busy, or has no keys and needs --insecure-network",
                        failure);
    }
}
