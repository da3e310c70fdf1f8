package org.gridspace.server.access;

import java.util.Locale;
import org.gridspace.keys.Member;

/** What a member may be allowed to do in a space. */
public enum Right {
    /** Reads entries and shared objects, and looks into the space. */
    READ,
    /** Writes entries and renews or cancels their leases; has locks; changes shared objects; brings large things. */
    WRITE,
    /** Takes entries. */
    TAKE,
    /** Hears of entries; to hear what is in them it needs {@link #READ}, too. */
    NOTIFY,
    /** Begins, joins and ends transactions. */
    TRANSACTIONS,
    /** Keeps a replica. */
    REPLICATE,
    /** Begins jobs. */
    SUBMIT_JOBS,
    /** Holds tasks, and writes their results. */
    RUN_JOBS,
    /** Says who may do what, ends others' waits and transactions, makes backups, destroys the space. */
    ADMINISTER;

    /** Its word in the text. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Says that a member hasn't this right in the space of that name. */
    public String lackedBy(Member member, String space) {
        return member + " lacks the right '" + this + "' in the space " + space;
    }
}
