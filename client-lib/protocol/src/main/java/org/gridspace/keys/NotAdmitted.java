package org.gridspace.keys;

import java.io.IOException;
import java.io.InterruptedIOException;
import javax.net.ssl.SSLException;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when one side of a connection rejects the other during authentication. The message gives the reason and the
 * remedy. No application data has been exchanged.
 */
public final class NotAdmitted extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isForGood;

    /** Creates an exception for a problem that can be corrected, such as a wrong clock. */
    public NotAdmitted(String reason) {
        this(reason, false);
    }

    NotAdmitted(String reason, boolean isForGood) {
        super(reason);
        this.isForGood = isForGood;
    }

    /** Returns whether the rejection is permanent because a member is revoked. */
    public boolean isForGood() {
        return isForGood;
    }

    /** Returns the permanent rejection among the causes of a failure, or null if there is none. */
    public static @Nullable NotAdmitted revocationIn(Throwable failure) {
        for (Throwable cause : StackTraces.causes(failure)) {
            if (cause instanceof NotAdmitted refusal && refusal.isForGood) {
                return refusal;
            }
        }
        return null;
    }

    /**
     * Returns the exception to throw for a failed handshake: the underlying rejection, the timeout, or an exception
     * that lists the likely causes.
     */
    public static IOException ofHandshake(Object address, IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotAdmitted refusal) {
                return new NotAdmitted(address + ": " + refusal.getMessage());
            }
        }
        return failure instanceof InterruptedIOException
                ? failure
                : new SSLException(
                        address + " aborted the TLS handshake: it is shutting down, is overloaded, or"
                                + " runs without credentials (in that case, connect with --insecure-network)",
                        failure);
    }
}
