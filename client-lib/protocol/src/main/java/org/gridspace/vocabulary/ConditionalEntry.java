package org.gridspace.vocabulary;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry that is written only if its conditions hold. Immutable.
 *
 * @param delayMillis the time for which the entry is absent; its lease starts then
 * @param unless the entry is skipped if any of these has a match
 * @param marker if not null, the entry is skipped if an equal marker exists, and is otherwise written with the marker
 */
public record ConditionalEntry(
        NewEntry entry,
        long delayMillis,
        List<Unless> unless,
        @Nullable NewEntry marker) {
    /** The largest number of templates of one entry. */
    public static final int MAX_UNLESS = 16;

    /** Copies the list. */
    public ConditionalEntry {
        unless = List.copyOf(unless);
    }

    /**
     * A template that must have no match. Uncommitted writes never count.
     *
     * @param onlyWaiting whether only ready and delayed entries count, and not those that are held or dead
     */
    public record Unless(Template template, boolean onlyWaiting) {}
}
