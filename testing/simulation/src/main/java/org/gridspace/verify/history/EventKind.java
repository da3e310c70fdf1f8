package org.gridspace.verify.history;

/** What a registration hears of. */
public enum EventKind {
    /** That an entry was written; the event doesn't say which. */
    WRITTEN,
    /** Entries that can be taken from now on. */
    AVAILABLE,
    /** Entries that can be seen from now on. */
    VISIBLE
}
