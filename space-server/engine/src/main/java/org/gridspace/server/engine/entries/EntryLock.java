package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongLists;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What transactions do with one entry: one wrote it and has not committed, one took it, or several have read it. A lock's token is as
 * if somebody had read it for as long as it is there.
 */
public final class EntryLock {
    private @Nullable EntryHolder writer;
    private @Nullable EntryHolder taker;
    private final LongArrayList readers = new LongArrayList(1);
    private boolean token;

    public void writtenBy(@Nullable EntryHolder transaction) {
        writer = transaction;
    }

    public void takenBy(@Nullable EntryHolder transaction) {
        taker = transaction;
    }

    /** Adds a reader that is not one yet. */
    public void readBy(EntryHolder transaction) {
        readers.add(transaction.id());
    }

    public void releaseReader(EntryHolder transaction) {
        readers.rem(transaction.id());
    }

    /** Tells the transaction that wrote the entry, if it has not committed. */
    public void ifWritten(Consumer<EntryHolder> action) {
        if (writer != null) {
            action.accept(writer);
        }
    }

    /** The entry shows that a lock is held: nobody ever takes it. */
    public void makeToken() {
        token = true;
    }

    public boolean isToken() {
        return token;
    }

    public @Nullable EntryHolder writer() {
        return writer;
    }

    public @Nullable EntryHolder taker() {
        return taker;
    }

    /** Numbers of the transactions that have read it. */
    public LongList readers() {
        return LongLists.unmodifiable(readers);
    }

    /** Whether the entry is held back by another transaction than that one. */
    public boolean isHeldFrom(@Nullable EntryHolder transaction) {
        return writer != null && writer != transaction || taker != null && taker != transaction;
    }

    /** Whether nobody else has read it. */
    public boolean isReadByNoneBut(@Nullable EntryHolder transaction) {
        return !token
                && (readers.isEmpty()
                        || readers.size() == 1 && transaction != null && readers.getLong(0) == transaction.id());
    }

    public boolean isFree() {
        return writer == null && taker == null && readers.isEmpty() && !token;
    }
}
