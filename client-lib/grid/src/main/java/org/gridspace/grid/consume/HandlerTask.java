package org.gridspace.grid.consume;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Postpone;
import org.gridspace.client.Reject;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * The task that passes one entry to a consumer's handler. Sandboxes load it from the program's class path.
 *
 * @param entry null only in the task that announces a job, which never runs
 */
public record HandlerTask<T>(
        EntryHandler<? super T> handler, @Nullable T entry, int attempt, boolean isLast)
        implements Callable<@Nullable Object> {

    /**
     * Returns the results as an array, so that the program runs no code of a collection that a worker has chosen. A {@link Reject}
     * becomes a list with its reason, and a {@link Postpone} one with its reason and delay. A program can read these from any worker,
     * and the job does not count them as failures.
     */
    @Override
    @SuppressWarnings("checkstyle:IllegalCatch") // a decision may be the cause of any exception
    public @Nullable Object call() throws Exception {
        try {
            Collection<?> results =
                    new RunningAttempt(attempt, isLast).call(() -> handler.handle(Objects.requireNonNull(entry)));
            return results == null ? null : results.toArray();
        } catch (Exception thrown) {
            for (Throwable each : StackTraces.causes(thrown)) {
                if (each instanceof Postpone later) {
                    return List.of(
                            String.valueOf(later.getMessage()), later.delay().toString());
                } else if (each instanceof Reject) {
                    return List.of(String.valueOf(each.getMessage()));
                }
            }
            throw thrown;
        }
    }

    /** Converts what {@link #call} has returned. */
    static HandlerRunner.Verdict verdictOf(@Nullable Object value) {
        if (!(value instanceof List<?> parts)) {
            return new HandlerRunner.Handled(value instanceof Object[] results ? Arrays.asList(results) : null);
        }
        String reason = String.valueOf(parts.get(0));
        RuntimeException decision = parts.size() == 1
                ? new Reject(reason)
                : new Postpone(Duration.parse(String.valueOf(parts.get(1))), reason);
        decision.setStackTrace(new StackTraceElement[0]); // these frames are not the handler's
        return new HandlerRunner.Threw(decision, "");
    }
}
