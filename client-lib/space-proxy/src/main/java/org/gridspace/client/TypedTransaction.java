package org.gridspace.client;

import java.util.concurrent.CompletableFuture;
import org.gridspace.annotation.PublicApi;

/**
 * A transaction in a single space, owned by this process. It is aborted if its lease expires or the process's session
 * ends. For transactions that span several spaces, use a Jini transaction manager with the standard JavaSpaces API.
 * Thread-safe.
 */
@PublicApi
public interface TypedTransaction extends AutoCloseable {
    /**
     * Returns a view of the space whose reads, takes and writes run under this transaction. Other clients see the
     * changes when the transaction is committed.
     */
    TypedSpace space();

    /**
     * Commits the transaction, atomically making all of its changes permanent.
     *
     * @throws org.gridspace.failure.TransactionEnded if the transaction has already ended; none of its changes take
     *     effect in that case
     */
    void commit();

    /**
     * Asynchronous version of {@link #commit}. Closing the transaction while the commit is in progress does not affect
     * it.
     */
    CompletableFuture<Void> commitAsync();

    /** Aborts the transaction and undoes its changes, unless it has been committed. */
    @Override
    void close();
}
