package org.gridspace.server.engine.entries;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongPredicate;

/**
 * Iterates over the entries of given types in ascending or descending ID order. Entries may be added and removed
 * between calls. An entry that exists during the whole iteration is returned exactly once, unless it moves to another
 * set.
 */
public final class EntryScanner {
    private final boolean descending;
    private final PriorityQueue<Source> sources;

    /** The entries of one type in one set, and the next of them to return. */
    private static final class Source {
        private final IdQueue ids;
        private final LongPredicate present;
        private long next;

        Source(IdQueue ids, LongPredicate present) {
            this.ids = ids;
            this.present = present;
        }
    }

    private EntryScanner(boolean descending) {
        this.descending = descending;
        Comparator<Source> byNumber = Comparator.comparingLong(source -> source.next);
        this.sources = new PriorityQueue<>(descending ? byNumber.reversed() : byNumber);
    }

    /**
     * Creates a scanner.
     *
     * @param store the entries of the space
     * @param types the exact types to scan
     * @param entrySets the sets to scan
     * @param beyond the ID after which the scan starts, in scan order
     * @param descending whether to scan in descending order
     */
    public static EntryScanner through(
            EntryStore store,
            Iterable<TypeNode> types,
            Iterable<IndexedEntrySet> entrySets,
            long beyond,
            boolean descending) {
        var scanner = new EntryScanner(descending);
        for (TypeNode type : types) {
            for (IndexedEntrySet entrySet : entrySets) {
                scanner.add(new Source(entrySet.queue(type), entrySet::contains), beyond);
            }
        }
        return scanner;
    }

    /** Returns the next entry ID, or -1 if there is none. */
    public long next() {
        while (true) {
            Source first = sources.poll();
            if (first == null) {
                return -1;
            }
            long id = first.next;
            add(first, id);
            if (first.present.test(id)) {
                return id;
            }
        }
    }

    private void add(Source source, long beyond) {
        source.next =
                descending ? source.ids.previous(beyond, source.present) : source.ids.next(beyond, source.present);
        if (source.next >= 0) {
            sources.add(source);
        }
    }
}
