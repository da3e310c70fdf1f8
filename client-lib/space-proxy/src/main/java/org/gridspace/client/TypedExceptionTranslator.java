package org.gridspace.client;

import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.transaction.TransactionException;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.failure.SessionLost;
import org.gridspace.failure.TransactionEnded;

/**
 * Converts Jini's checked exceptions and the client's internal ones to the unchecked exceptions of {@link TypedSpace}.
 */
final class TypedExceptionTranslator {
    private TypedExceptionTranslator() {}

    /** Returns the exception to report to the program for the given failure. */
    static RuntimeException translate(Throwable problem) {
        Throwable cause = problem;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = BlockingCalls.text(cause);
        if (cause instanceof GridException
                || cause instanceof IllegalArgumentException
                || cause instanceof LeaseExpired) {
            return (RuntimeException) cause;
        } else if (cause instanceof ConnectException) {
            return new GridUnavailable(message, cause);
        } else if (cause instanceof HoldLost
                || cause instanceof TransactionException
                || cause instanceof UnknownLeaseException) {
            return new TransactionEnded(message, cause);
        } else if (cause instanceof RequestRefused) {
            PolicyDenied denial = RequestRefused.denialOf(cause);
            return denial == null ? new RequestDenied(message, cause) : denial;
        } else if (cause instanceof UnusableEntryException unusable) {
            return new EntryUnusable("cannot unpack an entry in this process: " + reason(unusable), cause);
        } else if (cause instanceof RemoteException && cause.getCause() instanceof GridException known) {
            return known;
        }
        return new SessionLost("cannot process the reply from the space: " + cause, cause);
    }

    private static String reason(UnusableEntryException unusable) {
        Throwable[] nested = unusable.nestedExceptions;
        String fields = unusable.unusableFields == null ? "" : String.join(", ", unusable.unusableFields) + ": ";
        return nested == null || nested.length == 0 ? unusable.toString() : fields + nested[0];
    }
}
