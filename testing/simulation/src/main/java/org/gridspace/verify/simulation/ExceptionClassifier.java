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
import org.gridspace.verify.history.OperationResult;

/**
 * Converts exceptions of the client library into the results that a history records, according to whether each
 * exception guarantees that the operation had no effect.
 */
final class ExceptionClassifier {
    private ExceptionClassifier() {}

    /**
     * Returns the result that an exception implies: the request was not executed, or its outcome is unknown.
     *
     * @throws IllegalStateException if the client library should never throw this exception
     */
    static OperationResult classify(Throwable problem) {
        for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
            if (cause instanceof SessionLost
                    || cause instanceof LeaseExpired && cause.getCause() instanceof SessionLost) {
                return new OperationResult.Unknown("session lost");
            } else if (cause instanceof HeapFailure failure) {
                return failure.reason() == HeapFailure.Reason.UNREACHABLE
                        ? new OperationResult.Unknown("space unreachable")
                        : new OperationResult.NotDone(failure.reason().name());
            } else if (isRefusal(cause)) {
                return new OperationResult.NotDone(cause.getClass().getSimpleName());
            }
        }
        throw new IllegalStateException("the client library threw an unexpected exception: " + problem, problem);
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
