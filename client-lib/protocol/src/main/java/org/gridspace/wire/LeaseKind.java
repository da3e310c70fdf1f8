package org.gridspace.wire;

/**
 * What a lease is about. The ordinal travels and is stored: append only. It belongs to {@link org.gridspace.vocabulary}, but serialized
 * leases name it as it is here.
 */
public enum LeaseKind {
    /** An entry; cancelling removes it. */
    ENTRY,
    /** A transaction; cancelling aborts it. */
    TRANSACTION,
    /** A registration for events. */
    REGISTRATION,
    /** A match set. */
    CONTENTS
}
