package org.gridspace.client;

import java.rmi.RemoteException;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.transaction.CannotAbortException;
import net.jini.core.transaction.CannotCommitException;
import net.jini.core.transaction.CannotJoinException;
import net.jini.core.transaction.server.CrashCountException;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.wire.Reply;

/** Converts refusals and other unexpected replies from a space to exceptions. */
final class RefusalTranslator {
    private RefusalTranslator() {}

    /** Returns the exception that corresponds to a refusal or an unexpected reply. */
    static Exception toException(Reply reply) {
        if (!(reply instanceof Reply.Refused refused)) {
            return new RemoteException(
                    "the space sent an unexpected reply: " + reply.getClass().getSimpleName());
        }
        String message = refused.detail();
        return switch (refused.reason()) {
            case UNKNOWN_LEASE -> new UnknownLeaseException(message);
            case UNKNOWN_TRANSACTION -> new HoldLost(message);
            case CANNOT_JOIN -> new CannotJoinException(message);
            case CRASH_COUNT -> new CrashCountException(message);
            case CANNOT_COMMIT -> new CannotCommitException(message);
            case CANNOT_ABORT -> new CannotAbortException(message);
            case LOCK_LOST -> new LeaseExpired(message);
            case DENIED -> new RequestRefused(new PolicyDenied(message));
            case UNREACHABLE -> new RemoteException(message);
            case BAD_REQUEST, UNKNOWN_TYPE -> new RequestRefused(refused.reason() + ": " + message, true);
            case SESSION_ENDED,
                    STALE_SEQUENCE,
                    LIMIT,
                    OUT_OF_SCOPE,
                    DEADLOCK,
                    UNKNOWN_HEAP,
                    UNKNOWN_NODE,
                    NODE_CHANGED -> new RequestRefused(refused.reason() + ": " + message);
        };
    }
}
