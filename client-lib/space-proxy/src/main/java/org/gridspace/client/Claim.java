package org.gridspace.client;

import java.time.Duration;
import java.util.Collection;
import org.gridspace.annotation.PublicApi;

/**
 * An entry that this program has reserved for one attempt. The claim lasts as long as the program's session, which renews
 * itself. It ends with one decision: {@link #commit}, {@link #retryIn}, {@link #postpone}, {@link #reject} or
 * {@link #release}. Closing it without a decision is a failed attempt, as is a crash of the program. Thread-safe.
 *
 * <p>A decision throws {@code IllegalStateException} if the claim has already been decided, and
 * {@link org.gridspace.failure.TransactionEnded} if the claim has been lost, in which case the entry has returned to the space.
 *
 * @param <T> the class of the entry
 */
@PublicApi
public interface Claim<T> extends AutoCloseable {
    /** Returns the entry. */
    T entry();

    /** Returns the number of this attempt, starting at 1. */
    int attempt();

    /** Like {@link #commit(Collection, Duration)}, for entries that never expire. */
    default void commit(Collection<?> results) {
        commit(results, TypedSpace.FOREVER);
    }

    /**
     * Atomically removes the entry and writes others. If these are invalid or the space refuses them, the claim stays open.
     *
     * @param results records, {@code Entry} objects or {@linkplain Write writes}, possibly none
     * @param lease the maximum time for which each of them, other than a {@code Write}, stays in the space; must be positive
     */
    void commit(Collection<?> results, Duration lease);

    /** Fails this attempt, with the given delay instead of the backoff. If it was the last attempt, the entry is dead. */
    void retryIn(Duration delay, String reason);

    /** Returns the entry to the space after a delay, without using an attempt. */
    void postpone(Duration delay, String reason);

    /** Fails this attempt and makes the entry dead, even if it has attempts left. */
    void reject(String reason);

    /** Returns the entry to the space at once, without using an attempt. */
    void release();

    /** Fails this attempt, unless the claim has been decided or lost. */
    @Override
    void close();
}
