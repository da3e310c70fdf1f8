package org.gridspace.admin.action;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.client.SpaceQueries;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.AttemptedEntry;

/**
 * The dead entries that match a filter. The filter is applied here, because a template cannot name the fields of several versions and
 * subclasses. Thread-safe.
 *
 * @param root a supertype of all entries that can match
 */
public record DeadEntries(SpaceQueries space, EntryType root, Predicate<PackedEntry> filter) {
    /** A dead entry with its number, its failed attempts and the reason for the last of them. */
    public record Found(long number, PackedEntry entry, int attempts, String reason) {}

    /** Returns the entries after a number, oldest first, in pages that are never empty. The stream blocks to read each page. */
    public Stream<List<Found>> pagesAfter(long entry) {
        return Stream.iterate(
                        read(entry),
                        page -> !page.isEmpty(),
                        page -> read(page.getLast().number()))
                .map(page ->
                        page.stream().filter(each -> filter.test(each.entry())).toList())
                .filter(page -> !page.isEmpty());
    }

    /** Returns the numbers of entries. */
    public static List<Long> numbers(List<Found> entries) {
        return entries.stream().map(Found::number).toList();
    }

    private List<Found> read(long after) {
        List<AttemptedEntry> page = space.deadEntries(root, after).join();
        Map<Integer, EntryType> types = space.typesOf(page.stream()
                        .map(each -> each.entry().typeId())
                        .distinct()
                        .toList())
                .join();
        return page.stream()
                .map(each -> new Found(
                        each.entry().entryId(),
                        new PackedEntry(
                                Objects.requireNonNull(types.get(each.entry().typeId())),
                                each.entry().fields()),
                        each.failedAttempts(),
                        each.reason()))
                .toList();
    }
}
