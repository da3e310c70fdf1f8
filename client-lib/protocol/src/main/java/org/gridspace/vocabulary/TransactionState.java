package org.gridspace.vocabulary;

/** How far a transaction of a space is. The ordinal travels and is stored: append only. */
public enum TransactionState {
    /** It can be used. */
    ACTIVE,
    /** Its participants vote. */
    VOTING,
    /** It is committed. */
    COMMITTED,
    /** It is aborted. */
    ABORTED
}
