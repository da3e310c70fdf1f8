package org.gridspace.discovery;

/**
 * A gossip record which states that a member was recently seen alive. Immutable.
 *
 * @param ageMillis how long ago the member was seen; an age is used so that clocks need not be synchronized
 * @param isOwn whether the member runs in the process that sends the record
 */
record MemberSighting(FoundMember member, int ageMillis, boolean isOwn) {
    /** Maximum number of members in one message and in the membership table of a process. */
    static final int MAX_MEMBERS = 4_096;
}
