package org.gridspace.server.engine.entries;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongPredicate;

/**
 * Goes through the entries of some types by number, from one on, in either direction. Entries may come and go meanwhile, also between calls: who is there all
 * the time is met once, unless a transaction begins or ceases to hold it.
 */
public final class Walk {
    private final boolean down;
    private final PriorityQueue<Line> lines;

    /** The entries of one type on one shelf, and which of them is next. */
    private static final class Line {
        private final IdQueue ids;
        private final LongPredicate present;
        private long next;

        Line(IdQueue ids, LongPredicate present) {
            this.ids = ids;
            this.present = present;
        }
    }

    private Walk(boolean down) {
        this.down = down;
        Comparator<Line> byNumber = Comparator.comparingLong(line -> line.next);
        this.lines = new PriorityQueue<>(down ? byNumber.reversed() : byNumber);
    }

    /**
     * Begins beyond a number.
     *
     * @param contents where
     * @param types entries of exactly these types
     * @param shelves on which shelves: what everybody may see, what transactions hold back, or both
     * @param beyond the number that isn't met, nor what lies before it
     * @param down whether numbers fall
     */
    public static Walk through(
            Contents contents, Iterable<TypeNode> types, Iterable<Shelf> shelves, long beyond, boolean down) {
        var walk = new Walk(down);
        for (TypeNode type : types) {
            for (Shelf shelf : shelves) {
                walk.add(new Line(shelf.line(type), shelf::contains), beyond);
            }
        }
        return walk;
    }

    /** The next entry, or -1 if there is none. */
    public long next() {
        while (true) {
            Line first = lines.poll();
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

    private void add(Line line, long beyond) {
        line.next = down ? line.ids.previous(beyond, line.present) : line.ids.next(beyond, line.present);
        if (line.next >= 0) {
            lines.add(line);
        }
    }
}
