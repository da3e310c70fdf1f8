package org.gridspace.job;

import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * That somebody's workers have worked for an owner: left by that one's master, and taken by one of that one's workers, which gives the time back. Null
 * fields make it a template.
 */
public class ThanksEntry implements Entry {
    /** How long it is good, in milliseconds. */
    public static final long LEASE_MILLIS = 3_600_000;

    private static final long serialVersionUID = 1L;

    /** Who owes the time, as {@link JobEntry#owner}. */
    public @Nullable String owner;

    /** To whom: {@link Owner#told}. */
    public @Nullable String giver;

    /** How much, in milliseconds. */
    public @Nullable Long millis;

    /** When it was said, in milliseconds since 1970. */
    public @Nullable Long atMillis;

    /** {@link OwnerSecret#proof(ThanksEntry)}. */
    public byte @Nullable [] proof;

    /** A template that matches all thanks. */
    public ThanksEntry() {}

    /** A template for those of one owner. */
    public static ThanksEntry template(String owner) {
        var template = new ThanksEntry();
        template.owner = owner;
        return template;
    }
}
