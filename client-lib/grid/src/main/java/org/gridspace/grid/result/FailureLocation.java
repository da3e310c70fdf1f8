package org.gridspace.grid.result;

import java.util.Arrays;
import java.util.function.Supplier;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.FailureCauses;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.jspecify.annotations.Nullable;

/**
 * Adds the name of the worker's machine to the failure of a task. The task's own exception keeps its class and message,
 * and gets the name as the last line of its stack trace. Stateless.
 */
public final class FailureLocation {
    private static final String FRAME_CLASS = "gridspace";
    private static final String FRAME_METHOD = "worker";

    private FailureLocation() {}

    /**
     * Returns the failure that a result has caused, or a copy of it, with the name of the machine.
     *
     * @param name returns the name of the task, which Gridspace's own exceptions get too, or an empty string
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // a task's exception may override its methods, or be malformed
    public static Throwable addTo(Throwable failure, TaskResultEntry result, Supplier<String> name) {
        String machine = FailureCauses.machineOf(result);
        try {
            return machine.isEmpty() ? failure : add(failure, result, "on machine " + machine, name);
        } catch (RuntimeException | StackOverflowError e) {
            return failure;
        }
    }

    private static Throwable add(Throwable failure, ResultEntry result, String place, Supplier<String> name) {
        if (ResultEntry.Kind.THREW.toString().equals(result.kind) && !(failure.getCause() instanceof RemoteTrace)) {
            addFrame(failure, place);
            return failure;
        }
        String task = failure instanceof TaskFailed ? name.get() : "";
        Throwable copy = withMessage(
                failure, failure.getMessage() + (task.isEmpty() ? "" : "; the task was " + task) + " (" + place + ")");
        if (copy == null) {
            return failure;
        }
        copy.setStackTrace(failure.getStackTrace());
        Arrays.stream(failure.getSuppressed()).forEach(copy::addSuppressed);
        return copy;
    }

    private static @Nullable Throwable withMessage(Throwable failure, String message) {
        if (failure instanceof TaskFailed failed) {
            return failed.certificate()
                    .map(certificate -> new TaskFailed(message, failed.getCause(), certificate))
                    .orElseGet(() -> new TaskFailed(message, failed.getCause()));
        }
        return failure instanceof PolicyDenied ? new PolicyDenied(message, failure.getCause()) : null;
    }

    /** An exception that is a constant arrives as the same object each time, and keeps its first frame of this kind. */
    private static void addFrame(Throwable thrown, String place) {
        StackTraceElement[] frames = thrown.getStackTrace();
        if (frames.length == 0 || !FRAME_CLASS.equals(frames[frames.length - 1].getClassName())) {
            StackTraceElement[] longer = Arrays.copyOf(frames, frames.length + 1);
            longer[frames.length] = new StackTraceElement(FRAME_CLASS, FRAME_METHOD, place, -1);
            thrown.setStackTrace(longer);
        }
    }
}
