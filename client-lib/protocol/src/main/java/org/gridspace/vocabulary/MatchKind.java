package org.gridspace.vocabulary;

/** How a template is looked for. The ordinal travels and is stored: append only. */
public enum MatchKind {
    /** A copy, waiting for one. */
    READ,
    /** A copy, waiting only while every match is locked by other transactions. */
    READ_IF_EXISTS,
    /** The entry itself, waiting for one. */
    TAKE,
    /** The entry itself, waiting only while every match is locked by other transactions. */
    TAKE_IF_EXISTS;

    /** Whether the entry leaves the space. */
    public boolean takes() {
        return this == TAKE || this == TAKE_IF_EXISTS;
    }

    /** Whether only what is there already counts. */
    public boolean ifExists() {
        return this == READ_IF_EXISTS || this == TAKE_IF_EXISTS;
    }
}
