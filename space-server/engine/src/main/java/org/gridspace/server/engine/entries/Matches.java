package org.gridspace.server.engine.entries;

/** Goes through the entries that match a template. Valid while entries only leave. */
interface Matches {
    /** The entry that it stands at, or -1 if there is none. */
    long current();

    /** Goes on to the next one. */
    void advance();
}
