package org.gridspace.access;

import java.util.Locale;
import org.gridspace.keys.Member;

/** An access right that a member can be granted in a space. */
public enum Right {
    /** Allows reading entries and shared objects, and inspecting the space. */
    READ,
    /**
     * Allows writing entries, renewing or cancelling their leases, using locks, modifying shared objects and uploading
     * large values.
     */
    WRITE,
    /** Allows taking entries. */
    TAKE,
    /** Allows registering for events. Events that contain the entry also require {@link #READ}. */
    NOTIFY,
    /** Allows starting, joining, committing and aborting transactions. */
    TRANSACTIONS,
    /** Allows hosting a replica. */
    REPLICATE,
    /** Allows submitting jobs. */
    SUBMIT_JOBS,
    /** Allows leasing tasks, reading what they need, and writing their results. Needs no other right. */
    RUN_JOBS,
    /** Allows reading the tasks, results, output and other contents of other owners' jobs. Also needs {@link #READ}. */
    READ_JOBS,

    /**
     * Allows setting the access rules, ending other clients' blocked requests and transactions, changing the entries of any job,
     * making backups and
     * destroying the space.
     */
    ADMINISTER;

    /** Returns the name used in the access rules. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a message stating that the member lacks this right in the given space. */
    public String denialMessage(Member member, String space) {
        return member + " lacks the right '" + this + "' in the space " + space;
    }
}
