package org.gridspace.tracker;

import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * One subscription of one process to a {@link Topic}. It holds a set of member records, which the tracker keeps in step
 * with the process's copy. Changes that have not been sent yet are merged by ID. No method blocks, and none calls the
 * topic. Instances are compared by reference. Confined to the thread of the topics.
 */
interface Subscriber {
    /** Returns the member that has subscribed, or null in a grid without credentials. */
    @Nullable
    Member member();

    /** Adds a record to the set, or replaces the one with the same ID. */
    void put(FoundMember record);

    /** Removes a record from the set. */
    void remove(UUID id);
}
