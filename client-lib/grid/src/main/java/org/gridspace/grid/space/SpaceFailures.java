package org.gridspace.grid.space;

import java.rmi.ConnectException;
import java.util.concurrent.CompletionException;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceAddress;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.failure.TaskFailed;

/** Converts the failures of a master's requests into the exceptions that programs see. Stateless. */
public final class SpaceFailures {
    private SpaceFailures() {}

    /** Returns the exception for a task that has no result, usually because it could not be written. */
    public static GridException ofTask(SpaceAddress space, Throwable failure) {
        Throwable cause = causeOf(failure);
        if (cause instanceof GridException known) {
            return known;
        }
        if (cause instanceof RequestRefused) {
            return refused("the space rejected the task: ", cause);
        }
        return cause instanceof ConnectException
                ? new GridUnavailable(
                        "the space " + space + " cannot be reached: " + cause.getMessage() + "; run `gridspace doctor`",
                        cause)
                : new TaskFailed("cannot write the task to the space: " + cause.getMessage(), cause);
    }

    /** Returns the exception for all tasks of a job that cannot use its space. */
    public static GridException ofJob(String job, SpaceAddress space, Throwable failure) {
        Throwable cause = causeOf(failure);
        return cause instanceof RequestRefused
                ? refused(
                        "the space rejected the code of job " + job
                                + "; submit its tasks to a new executor when the space has capacity: ",
                        cause)
                : new GridUnavailable(
                        "the connection to the space " + space + " is lost: " + cause.getMessage()
                                + "; run `gridspace doctor`",
                        cause);
    }

    private static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static GridException refused(String what, Throwable cause) {
        PolicyDenied denial = RequestRefused.denialOf(cause);
        return denial == null ? new RequestDenied(what + cause.getMessage(), cause) : denial;
    }
}
