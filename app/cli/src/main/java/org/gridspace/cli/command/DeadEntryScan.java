package org.gridspace.cli.command;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.gridspace.client.SpaceQueries;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.AttemptedEntry;

/**
 * Reads the dead entries that match a filter, page by page and oldest first. The filter is applied here, because a
 * template cannot name the fields of several versions and subclasses. Confined to one thread.
 */
final class DeadEntryScan {
    private final SpaceQueries space;
    private final EntryType root;
    private final Predicate<PackedEntry> filter;
    private long reached;

    /** A dead entry with its number, its failed attempts and the reason for the last of them. */
    record Found(long number, PackedEntry entry, int attempts, String reason) {}

    /** @param root a supertype of all entries that can match */
    DeadEntryScan(SpaceQueries space, EntryType root, Predicate<PackedEntry> filter) {
        this.space = space;
        this.root = root;
        this.filter = filter;
    }

    /** Returns the next matching entries, or an empty list if there are no more. */
    List<Found> next() throws Exception {
        while (true) {
            List<AttemptedEntry> page = FutureAwaiter.await(space.deadEntries(root, reached));
            if (page.isEmpty()) {
                return List.of();
            }
            reached = page.get(page.size() - 1).entry().entryId();
            Map<Integer, EntryType> types = FutureAwaiter.await(space.typesOf(
                    page.stream().map(each -> each.entry().typeId()).distinct().toList()));
            List<Found> matching = page.stream()
                    .map(each -> found(each, types))
                    .filter(each -> filter.test(each.entry()))
                    .toList();
            if (!matching.isEmpty()) {
                return matching;
            }
        }
    }

    private static Found found(AttemptedEntry dead, Map<Integer, EntryType> types) {
        EntryType type = Objects.requireNonNull(types.get(dead.entry().typeId()));
        return new Found(
                dead.entry().entryId(),
                new PackedEntry(type, dead.entry().fields()),
                dead.failedAttempts(),
                dead.reason());
    }
}
