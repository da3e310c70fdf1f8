package org.gridspace.vocabulary;

/** How much one request may have, whoever makes it, carries it or does it. */
public final class RequestLimits {
    /** Most entries that one commit, one batch write or one batch take moves, or that one page of a match set has. */
    public static final int BATCH_ENTRIES = 65_536;
    /** Most templates. */
    public static final int TEMPLATES = 1024;
    /** Most conditions of one template. */
    public static final int CONDITIONS = 64;
    /** Longest name of a lock or a condition of one, in characters. */
    public static final int LOCK_NAME = 256;
    /** Most locks that guard it. */
    public static final int GUARDS = 16;

    private RequestLimits() {}
}
