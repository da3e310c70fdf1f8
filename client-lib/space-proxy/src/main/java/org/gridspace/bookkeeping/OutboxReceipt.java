package org.gridspace.bookkeeping;

import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** Proves that some rows of an outbox have been written. It is written in the same step as their entries. Not thread-safe. */
public final class OutboxReceipt implements Entry {
    private static final long serialVersionUID = 1L;

    /** The name of the outbox's table. Other databases may have a table of the same name. */
    public @Nullable String table;

    /** A random ID of this receipt. */
    public @Nullable String id;

    /** The random IDs of the rows, separated by spaces. */
    public @Nullable String rows;

    public OutboxReceipt() {}

    public OutboxReceipt(String table, String id, String rows) {
        this.table = table;
        this.id = id;
        this.rows = rows;
    }
}
