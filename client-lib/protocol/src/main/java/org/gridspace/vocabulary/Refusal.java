package org.gridspace.vocabulary;

/** Why a request was not done. The ordinal is stored, and travels plus one: append only. */
public enum Refusal {
    /** The session isn't there, or no longer. */
    SESSION_ENDED,
    /** The request's number was acknowledged before; its outcome is forgotten and it isn't done again. */
    STALE_SEQUENCE,
    /** No entry has this lease, or no longer. */
    UNKNOWN_LEASE,
    /** The transaction isn't there, or no longer, or isn't this session's. */
    UNKNOWN_TRANSACTION,
    /** No type has this number. */
    UNKNOWN_TYPE,
    /** A value out of its bounds. */
    BAD_REQUEST,
    /** The space keeps no more of this: entries, types, unacknowledged outcomes, waits. */
    LIMIT,
    /** The transaction can't be joined: it isn't active, or somebody in it isn't accepted. */
    CANNOT_JOIN,
    /** A participant has lost what it did under the transaction, which therefore aborts. */
    CRASH_COUNT,
    /** Somebody whose answer is needed can't be reached. */
    UNREACHABLE,
    /** The transaction is aborted and can't be committed. */
    CANNOT_COMMIT,
    /** The transaction is committed and can't be aborted. */
    CANNOT_ABORT,
    /** A scoped session, on which a task reaches its own job's entries, has nothing to do with it. */
    OUT_OF_SCOPE,
    /** The lock isn't held under this token, or no longer. */
    LOCK_LOST,
    /** It would wait without end, as others wait for this session; the detail names what they wait for. */
    DEADLOCK,
    /** The heap isn't there, or no longer. */
    UNKNOWN_HEAP,
    /** A node of a heap that is written or referred to isn't there, or no longer. */
    UNKNOWN_NODE,
    /** A node of a heap is no longer as of that change. */
    NODE_CHANGED,
    /** The member lacks a right, which the detail names. Only spaces with keys say so. */
    DENIED
}
