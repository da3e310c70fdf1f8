package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongIterator;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;

/**
 * Iterates over the entries of given types in an order that makes a partial scan representative. It first returns the
 * locked entries, which are few and may be what blocks a request. It then returns the visible entries, round-robin from
 * segments that span the whole ID range. The delayed and the dead entries are one more segment each, so that many of
 * them cannot crowd out the others. An entry may be returned in both phases.
 */
final class EntrySampler {
    private static final int SEGMENTS = 16;
    private static final int ENTRIES_PER_TURN = 64;
    private static final int MAX_TYPES = 64;
    private static final int MAX_LOCKS = 1 << 16;

    private final long[] locked;
    private final boolean hasAllLocked;
    private final Deque<Segment> segments = new ArrayDeque<>();
    private final List<Segment> absent; // the delayed and the dead entries
    private int atLocked;
    private int turn;

    /** The entries in one range of IDs. */
    private record Segment(EntryScanner scanner, long last) {}

    EntrySampler(EntryStore store, Collection<TypeNode> types) {
        hasAllLocked = store.locks().size() <= MAX_LOCKS;
        locked = locked(store, types);
        long last = store.lastId();
        long segmentSize = types.size() > MAX_TYPES ? last : last / SEGMENTS;
        absent = Stream.of(store.delayed(), store.dead())
                .map(set -> new Segment(EntryScanner.through(store, types, List.of(set), 0, false), last))
                .toList();
        segments.addAll(absent);
        long from = 0;
        while (from < last) {
            long to = last - from < 2 * segmentSize ? last : from + Math.max(1, segmentSize);
            segments.add(new Segment(EntryScanner.through(store, types, List.of(store.visible()), from, false), to));
            from = to;
        }
    }

    private static long[] locked(EntryStore store, Collection<TypeNode> types) {
        var found = new LongArrayList();
        LongIterator all = store.locks().keySet().iterator();
        for (int i = 0; i < MAX_LOCKS && all.hasNext(); i++) {
            long id = all.nextLong();
            if (store.table().contains(id) && types.contains(store.typeOf(id))) {
                found.add(id);
            }
        }
        found.sort(null);
        return found.toLongArray();
    }

    /** Returns whether all entries that were locked, delayed or dead at the start have been returned. */
    boolean hasReturnedAllUnavailable() {
        return hasAllLocked && atLocked == locked.length && absent.stream().noneMatch(segments::contains);
    }

    /**
     * Returns the next entry ID, or -1 if there is none. An entry from the first phase may have been removed since the
     * start.
     */
    long next() {
        if (atLocked < locked.length) {
            return locked[atLocked++];
        }
        while (!segments.isEmpty()) {
            Segment segment = segments.element();
            long id = segment.scanner.next();
            if (id < 0 || id > segment.last) {
                segments.remove();
                turn = 0;
                continue;
            }
            if (++turn == ENTRIES_PER_TURN) {
                turn = 0;
                segments.add(segments.remove());
            }
            return id;
        }
        return -1;
    }
}
