package org.gridspace.grid.dispatch;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.gridspace.graph.ValueComparison;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a task as reported by one worker, for comparison with the outcomes from other workers. Immutable.
 *
 * @param value the value that the task returned, unless it failed
 * @param failure the exception, or null if the task did not fail
 * @param isRefused whether the result was refused because it contains something that an untrusted worker may not return
 * @param isTrusted whether the result provably comes from a trusted worker
 */
public record ResultVote(
        ResultEntry result,
        @Nullable Object value,
        @Nullable Throwable failure,
        boolean isRefused,
        boolean isTrusted) {

    /** Stands for the failure of a vote whose value could not be fetched. */
    private static final Throwable LOST = new IOException("the result was lost in an outage of the space");

    /** Returns a vote that does not count, because its value was lost in an outage. The task must run again. */
    public static ResultVote lost(ResultEntry result) {
        return new ResultVote(result, null, LOST, false, false);
    }

    boolean isLost() {
        return LOST.equals(failure);
    }

    /**
     * Returns whether two votes agree. Failures agree if they have the same kind and exception class.
     *
     * @param same the job's function for comparing values, or null to compare all of their contents
     */
    boolean agreesWith(ResultVote other, @Nullable BiPredicate<@Nullable Object, @Nullable Object> same) {
        if (failure != null || other.failure != null) {
            return failure != null
                    && other.failure != null
                    && failure.getClass() == other.failure.getClass()
                    && Objects.equals(result.kind, other.result.kind)
                    && Objects.equals(result.className, other.result.className);
        } else if (same != null) {
            return same.test(value, other.value);
        } else if (isTrusted == other.isTrusted
                && result.value != null
                && Arrays.equals(result.value, other.result.value)
                && Objects.equals(result.kind, other.result.kind)) {
            return true; // even if reading them has given each a field of its own, such as a lock
        } else if (!isTrusted && !other.isTrusted) {
            return ValueComparison.areSame(value, other.value);
        }
        return isTrusted ? ValueComparison.confirms(value, other.value) : ValueComparison.confirms(other.value, value);
    }

    /** Returns the failure as text. */
    @SuppressWarnings("checkstyle:IllegalCatch") // a task's exception may fail to build its message
    String describeFailure() {
        try {
            return String.valueOf(failure);
        } catch (RuntimeException | StackOverflowError e) {
            return Objects.requireNonNull(failure).getClass().getName();
        }
    }

    /** Returns whether the task was cancelled, rather than having thrown a {@code CancellationException}. */
    public boolean isCancellation() {
        return ResultEntry.Kind.CANCELLED.toString().equals(result.kind);
    }

    /** Returns whether the vote reports what the task did, rather than that the worker could not run it. */
    boolean isTaskOutcome() {
        return failure == null || ResultEntry.Kind.THREW.toString().equals(result.kind);
    }
}
