package org.gridspace.verify.simulation;

import java.rmi.ConnectException;
import java.rmi.NoSuchObjectException;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.transaction.TransactionException;
import org.gridspace.client.HoldLost;
import org.gridspace.client.RequestRefused;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.RequestDenied;
import org.gridspace.failure.SessionLost;
import org.gridspace.failure.TransactionEnded;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.verify.history.Result;

/** What the client library's exceptions promise. Static functions. */
final class Answers {
    private Answers() {}

    /**
     * What a program knows that got this.
     *
     * @throws IllegalStateException if it is none of the exceptions that it may get
     */
    static Result of(Throwable problem) {
        for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
            if (cause instanceof SessionLost
                    || cause instanceof LeaseExpired && cause.getCause() instanceof SessionLost) {
                return new Result.Unknown("session lost");
            } else if (cause instanceof HeapFailure failure) {
                return failure.reason() == HeapFailure.Reason.UNREACHABLE
                        ? new Result.Unknown("out of reach")
                        : new Result.NotDone(failure.reason().name());
            } else if (isRefusal(cause)) {
                return new Result.NotDone(cause.getClass().getSimpleName());
            }
        }
        throw new IllegalStateException("the client library threw " + problem, problem);
    }

    private static boolean isRefusal(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof GridUnavailable
                || cause instanceof RequestRefused
                || cause instanceof RequestDenied
                || cause instanceof HoldLost
                || cause instanceof TransactionEnded
                || cause instanceof TransactionException
                || cause instanceof UnknownLeaseException
                || cause instanceof NoSuchObjectException
                || cause instanceof LeaseExpired;
    }
}
