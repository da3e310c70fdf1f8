package org.gridspace.server.engine.command;

import java.util.Set;

/** Performs the remote transaction calls that a space's engine requests. Its methods return immediately. */
public interface TransactionCallHandler {
    /**
     * Called when this replica becomes the leader of the space.
     *
     * @param promised the names of the managers for which a transaction is prepared, and which may send their decision
     *     at any time
     */
    void takeOver(Set<String> promised);

    /** Performs the effect asynchronously. */
    void perform(TransactionEffect effect);

    /** Returns a handler that does nothing. */
    static TransactionCallHandler none() {
        return new TransactionCallHandler() {
            @Override
            public void takeOver(Set<String> promised) {}

            @Override
            public void perform(TransactionEffect effect) {}
        };
    }
}
