package org.gridspace.grid.map;

import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * Reads the program's source for a {@code map} call, only as far as the mapping demands. Confined to the mapping's
 * thread, except for {@link #close}.
 */
public interface SourceReader extends AutoCloseable {
    /** Returns the next elements, or null if the source has ended or the reader {@linkplain #isWaiting waits} for it. */
    ElementBuffer.@Nullable Elements poll(ElementBuffer.Demand demand);

    /** Takes back the elements that {@link #poll} has just returned. */
    void unread(PackedValues values);

    /** Returns whether the last demand is still open. */
    boolean isWaiting();

    /** Returns whether elements are waiting for their batch to fill up while the mapping runs. */
    default boolean hasPartialBatch() {
        return false;
    }

    /** Throws an {@code IllegalStateException} if the source waits for a lock that the calling thread holds. */
    default void requireNoDeadlock() {}

    /** Returns the number of all elements, or -1 while it is unknown. */
    long total();

    /** Returns the exception with which the source has ended, or null. */
    @Nullable
    Throwable failure();

    /** Stops reading and closes the source. */
    @Override
    void close();

    /** Throws an exception of the program's code as it is. Sources in other JVM languages throw checked exceptions. */
    @SuppressWarnings("unchecked")
    static <T extends Throwable> RuntimeException unchecked(Throwable failure) throws T {
        throw (T) failure;
    }
}
