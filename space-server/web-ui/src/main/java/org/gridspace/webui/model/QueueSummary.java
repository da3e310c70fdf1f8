package org.gridspace.webui.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the user's entry classes as a queue, with all its versions. Unknown values are -1. Immutable.
 *
 * @param name the simple class name
 * @param className the binary class name
 * @param ready the number of entries that a take can get
 * @param held the number of entries that open transactions or claims have taken or written
 * @param oldestMillis how long the oldest ready entry has waited; 0 if none is ready
 * @param oldestAtLeast whether that entry may be older, because it was written before the leader's host started
 * @param in the entries written per second
 * @param out the entries per second that have left the space; an entry that returns has not left
 * @param leftMillis the time until no entry is ready or held, at the rate at which the backlog is shrinking
 * @param returns the most times that one entry has come back
 * @param consumers the processes that take these entries; null if unknown
 */
public record QueueSummary(
        String name,
        String className,
        long ready,
        long held,
        long delayed,
        long dead,
        long oldestMillis,
        boolean oldestAtLeast,
        double in,
        double out,
        long leftMillis,
        int returns,
        @Nullable List<HoldingClient> consumers) {}
