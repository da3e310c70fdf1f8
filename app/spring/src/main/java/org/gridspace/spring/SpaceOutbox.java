package org.gridspace.spring;

import org.gridspace.annotation.PublicApi;
import org.gridspace.client.Query;
import org.gridspace.client.Write;

/**
 * Writes and removes entries as part of the current database transaction. A call takes effect once if that transaction commits, and
 * never if it rolls back. Outside a transaction, each call is a transaction of its own. Thread-safe.
 *
 * <pre>{@code
 * @Transactional
 * void signUp(String account) {
 *     accounts.save(new Account(account));
 *     outbox.write(Write.of(new TrialEnd(account)).after(Duration.ofDays(14)));
 * }
 * }</pre>
 *
 * <p>A call only inserts a row into a table, so it also works while the space is down. The rows are relayed to the space after the
 * commit. The calls of a transaction take effect in their order, and a call that follows another's commit takes effect after it.
 *
 * <p>This bean exists if {@code gridspace.outbox.enabled} is true and the application has a {@code DataSource}. Its methods throw
 * Spring's {@code DataAccessException} if the database fails, and {@link IllegalStateException} if the current transaction does not
 * include that {@code DataSource}, or if its transaction manager is not a bean.
 */
@PublicApi
public interface SpaceOutbox {
    /**
     * Writes an entry with a delay, a lease or conditions. The delay counts from this call. The conditions are checked when the write
     * reaches the space.
     *
     * @throws IllegalArgumentException if the entry is invalid or too large
     */
    void write(Write write);

    /**
     * Writes an entry that appears at once and never expires.
     *
     * @param entry a record, an {@code Entry} or a {@link Write}
     * @throws IllegalArgumentException if the entry is invalid or too large
     */
    default void write(Object entry) {
        write(entry instanceof Write write ? write : Write.of(entry));
    }

    /** Removes the matching entries that are ready or delayed, as {@link org.gridspace.client.TypedSpace#remove} does. */
    void remove(Query<?> query);
}
