package org.gridspace.vocabulary;

/** Size limits for a single request, shared by clients, the wire protocol and the engine. */
public final class RequestLimits {
    /** Maximum number of entries in a commit, a batch write, a batch take or a page of a match set. */
    public static final int BATCH_ENTRIES = 65_536;
    /** Maximum number of templates in a request. */
    public static final int TEMPLATES = 1024;
    /** Maximum number of conditions in a template. */
    public static final int CONDITIONS = 64;
    /** Maximum length of a lock name or a lock's condition name, in characters. */
    public static final int LOCK_NAME = 256;
    /** Maximum number of locks that guard a request. */
    public static final int GUARDS = 16;

    /** Maximum number of entries that one request claims, revives or removes from the dead entries. */
    public static final int CLAIMED_ENTRIES = 4096;
    /** Maximum number of entries on a page of dead entries. */
    public static final int DEAD_ENTRIES = 256;
    /** Maximum length of the reason for a failed attempt, in characters. */
    public static final int REASON_CHARS = 1024;

    private RequestLimits() {}
}
