package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongLists;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transactional locks on one entry, held by the transaction that wrote it and has not committed, by the transaction
 * that took it, or by any number of transactions that read it. A token entry, which shows clients that a named lock is
 * owned, is treated as read-locked for as long as it exists.
 */
public final class EntryLock {
    private @Nullable EntryLockOwner writer;
    private @Nullable EntryLockOwner taker;
    private final LongArrayList readers = new LongArrayList(1);
    private boolean token;

    public void writtenBy(@Nullable EntryLockOwner transaction) {
        writer = transaction;
    }

    public void takenBy(@Nullable EntryLockOwner transaction) {
        taker = transaction;
    }

    /** Adds a reader, which must not be a reader already. */
    public void readBy(EntryLockOwner transaction) {
        readers.add(transaction.id());
    }

    public void releaseReader(EntryLockOwner transaction) {
        readers.rem(transaction.id());
    }

    /** Passes the transaction that wrote the entry to the action, if that transaction has not committed. */
    public void ifWritten(Consumer<EntryLockOwner> action) {
        if (writer != null) {
            action.accept(writer);
        }
    }

    /** Marks the entry as the token of a held named lock, so that it can never be taken. */
    public void makeToken() {
        token = true;
    }

    public boolean isToken() {
        return token;
    }

    public @Nullable EntryLockOwner writer() {
        return writer;
    }

    public @Nullable EntryLockOwner taker() {
        return taker;
    }

    /** Returns the IDs of the transactions that have read the entry. */
    public LongList readers() {
        return LongLists.unmodifiable(readers);
    }

    /** Returns whether a transaction other than the given one has written or taken the entry. */
    public boolean isHeldFrom(@Nullable EntryLockOwner transaction) {
        return writer != null && writer != transaction || taker != null && taker != transaction;
    }

    /** Returns whether the entry has no reader other than the given transaction and is not a token. */
    public boolean isReadByNoneBut(@Nullable EntryLockOwner transaction) {
        return !token
                && (readers.isEmpty()
                        || readers.size() == 1 && transaction != null && readers.getLong(0) == transaction.id());
    }

    public boolean isFree() {
        return writer == null && taker == null && readers.isEmpty() && !token;
    }
}
