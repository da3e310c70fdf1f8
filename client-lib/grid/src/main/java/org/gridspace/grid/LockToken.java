package org.gridspace.grid;

import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The entry that is in a space for as long as somebody holds a lock. The space makes it when it grants the lock and removes it with the hold. Anybody
 * may read it, and be told when one is written; it can't be taken, renewed or cancelled: to a take it looks like an entry that a transaction has read.
 * Writing one doesn't lock anything.
 */
public class LockToken implements Entry {
    private static final long serialVersionUID = 1L;

    /** The lock's name. */
    public @Nullable String name;

    /** The fencing token of the hold. */
    public @Nullable Long token;

    /** A template for the token of any lock. */
    public LockToken() {}

    /** A template for the token of the lock of that name. */
    public LockToken(String name) {
        this.name = name;
    }
}
