package org.gridspace.grid.state;

import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a batch of a mapping is sent. Immutable.
 *
 * @param index the position of the first element in the source
 * @param isLast whether an element that throws is not tried again
 * @param drawsNumbers whether an element may depend on the random numbers that those before it have drawn
 * @param maxRetries the most times that the task may be retried, whatever the job's options allow
 * @param failedAt the ID of a worker to avoid, because the elements have failed there, or empty
 * @param streams returns the stream for each of the batch's random number generators
 * @param miss null if the job has no cache
 */
public record BatchAttempt(
        long index,
        int count,
        boolean isLast,
        boolean drawsNumbers,
        int maxRetries,
        String failedAt,
        ToLongFunction<Object> streams,
        @Nullable CacheMiss miss) {}
