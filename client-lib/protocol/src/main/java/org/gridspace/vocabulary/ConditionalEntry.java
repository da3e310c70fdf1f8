package org.gridspace.vocabulary;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry that is written only if its conditions hold. Immutable.
 *
 * @param delayMillis the time for which the entry is absent; its lease starts then
 * @param timeMillis the time of day from which the delay was computed, in milliseconds since the epoch, or 0. It lets the
 *     entry follow a step of the space's wall clock
 * @param unless the entry is skipped if any of these has a match
 * @param marker if not null, the entry is skipped if an equal marker exists, and is otherwise written with the marker
 */
public record ConditionalEntry(
        NewEntry entry,
        long delayMillis,
        long timeMillis,
        List<Unless> unless,
        @Nullable NewEntry marker) {
    /** The largest number of templates of one entry. */
    public static final int MAX_UNLESS = 16;

    /** Copies the list. */
    public ConditionalEntry {
        unless = List.copyOf(unless);
    }

    /** Creates an entry without a time of day. */
    public ConditionalEntry(NewEntry entry, long delayMillis, List<Unless> unless, @Nullable NewEntry marker) {
        this(entry, delayMillis, 0, unless, marker);
    }

    /**
     * A template that must have no match. Uncommitted writes never count.
     *
     * @param onlyWaiting whether only ready and delayed entries count, and not those that are held or dead
     */
    public record Unless(EncodedTemplate template, boolean onlyWaiting) {}
}
