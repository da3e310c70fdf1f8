package org.gridspace.vocabulary;

/** What a registration wants to hear of. The ordinal travels and is stored: append only. */
public enum EventKind {
    /** Writes: JavaSpaces specification, JS.2.7. */
    WRITTEN,
    /** Entries that become available, that is, can be taken: {@code JavaSpace05.registerForAvailabilityEvent}. */
    AVAILABLE,
    /** Entries that become visible, that is, can be read. */
    VISIBLE
}
