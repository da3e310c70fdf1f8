package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.HashCommon;
import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue of entry IDs in ascending order, that is, oldest first. New IDs are appended to a ring buffer. Removal is
 * lazy: readers skip IDs that are no longer {@code present}, and the ring is compacted when more than half of it is
 * stale. An aborted take returns an old ID to the queue. If that ID is still in the ring, it becomes valid again;
 * otherwise it goes into a small sorted set. Inserting therefore never shifts the ring.
 */
public final class IdQueue {
    private static final int MIN_CAPACITY = 4;
    private static final int MIN_SIZE_TO_COMPACT = 32;

    /** A stratum of a sample is at most this many times as wide as an equal part of its distance from the nearer end. */
    private static final long TAPER = 8;

    /** The number of returned IDs per stratum up to which a sample visits them all to find their positions. */
    private static final int MAX_VISITED = 64;

    private static final int OBJECT_BYTES = 56;
    private static final int RETURNED_SET_BYTES = 400;
    private static final int RETURNED_ID_BYTES = 32;

    private long[] ring = new long[MIN_CAPACITY];
    private int head;
    private int size;
    private int live;
    private @Nullable LongRBTreeSet returned;
    private int hint;

    /** Adds an ID that is not in the queue. */
    void add(long id) {
        live++;
        if (size == 0 || id > at(size - 1)) {
            append(id);
        } else if (!inRing(id)) {
            if (returned == null) {
                returned = new LongRBTreeSet();
            }
            returned.add(id);
        }
    }

    /** Removes an ID that is in the queue and is no longer {@code present}. */
    void remove(long id, LongPredicate present) {
        live--;
        if (live == 0) {
            clear();
            return;
        }
        if (returned != null && returned.remove(id) && returned.isEmpty()) {
            returned = null;
        }
        if (size > 0 && at(size - 1) == id) {
            size--; // repeatedly taking the newest entry leaves no stale IDs
        } else if (size > 0 && ring[head] == id) {
            dropHead();
        }
        if (size > MIN_SIZE_TO_COMPACT && size / 2 > live) {
            compact(present);
        }
    }

    /** Returns the memory that the queue uses, in bytes. */
    long bytes() {
        return OBJECT_BYTES
                + (long) Long.BYTES * ring.length
                + (returned == null ? 0 : RETURNED_SET_BYTES + (long) RETURNED_ID_BYTES * returned.size());
    }

    boolean isEmpty() {
        return live == 0;
    }

    public int size() {
        return live;
    }

    /** Visits all IDs, starting with those in the ring, without changing the queue. */
    public void forEach(LongPredicate present, LongConsumer visitor) {
        for (int i = 0; i < size; i++) {
            if (present.test(at(i))) {
                visitor.accept(at(i));
            }
        }
        if (returned != null) {
            returned.forEach(visitor);
        }
    }

    /**
     * Returns some of the IDs, each with the number of positions that it stands for. These are all IDs of a queue with fewer than
     * twice as many as {@code strata}, which is at least 8. The sample is denser towards both ends, where the entries that nobody takes collect.
     */
    Long2LongMap sample(int strata, LongPredicate present) {
        var weights = new Long2LongLinkedOpenHashMap();
        int widest = Math.max(1, live < 2 * strata ? 1 : size / strata);
        for (int from = 0, width; from < size; from += width) {
            width = Math.max(1, Math.min(widest, (int) (Math.min(from, size - from) * TAPER / strata)));
            long id = at(from + (int) draw(at(from), width));
            if (present.test(id)) {
                weights.put(id, width);
            }
        }
        if (returned != null && unevenlySampled(strata) == 0) {
            long[] ids = returned.toLongArray();
            int step = Math.max(1, ids.length / strata);
            for (int from = 0; from < ids.length; from += step) {
                int width = Math.min(step, ids.length - from);
                weights.put(ids[from + (int) draw(ids[from], width)], width);
            }
        } else if (returned != null) {
            long step = (returned.lastLong() - returned.firstLong()) / strata;
            for (int i = 0; i < strata; i++) {
                long offset = i == 0 ? 0 : i * step + draw(i, step);
                weights.addTo(returned.tailSet(returned.firstLong() + offset).firstLong(), returned.size() / strata);
            }
        }
        return weights;
    }

    private static long draw(long seed, long bound) {
        return Long.remainderUnsigned(HashCommon.murmurHash3(seed), bound);
    }

    /** Returns the number of IDs that {@link #sample} draws by value instead of position, which favors those after a gap. */
    int unevenlySampled(int strata) {
        return returned == null || returned.size() <= (long) MAX_VISITED * strata ? 0 : returned.size();
    }

    /** Returns the lowest present ID greater than {@code after}, or -1 if there is none. */
    long next(long after, LongPredicate present) {
        if (live == 0) {
            return -1;
        }
        while (size > 0 && !present.test(ring[head])) {
            dropHead();
        }
        long inRing = nextInRing(after, present);
        long back = nextReturned(after);
        if (inRing < 0 || back < 0) {
            return Math.max(inRing, back);
        }
        return Math.min(inRing, back);
    }

    /** Returns the highest present ID less than {@code before}, or -1 if there is none. */
    long previous(long before, LongPredicate present) {
        if (live == 0) {
            return -1;
        }
        int i = hint >= 0 && hint < size && at(hint) == before ? hint - 1 : firstAbove(before - 1) - 1;
        while (i >= 0 && !present.test(at(i))) {
            i--;
        }
        long inRing = i < 0 ? -1 : at(i);
        hint = i < 0 ? hint : i;
        return returned != null && returned.firstLong() < before
                ? Math.max(inRing, returned.headSet(before).lastLong())
                : inRing;
    }

    private void dropHead() {
        head = head + 1 & ring.length - 1;
        size--;
        hint--;
    }

    private long nextInRing(long after, LongPredicate present) {
        int i = hint >= 0 && hint < size && at(hint) == after ? hint + 1 : firstAbove(after);
        while (i < size) {
            long id = at(i);
            if (present.test(id)) {
                hint = i;
                return id;
            }
            i++;
        }
        return -1;
    }

    private long nextReturned(long after) {
        if (returned == null || returned.lastLong() <= after) {
            return -1;
        }
        return returned.tailSet(after + 1).firstLong();
    }

    private int firstAbove(long id) {
        if (size == 0 || at(0) > id) {
            return 0;
        }
        int high = size;
        int low = size - 1;
        while (at(low) > id) { // the ID is usually near the end
            high = low;
            low = Math.max(0, size - 2 * (size - low));
        }
        while (low < high) {
            int middle = low + high >>> 1;
            if (at(middle) > id) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private boolean inRing(long id) {
        int above = firstAbove(id);
        return above > 0 && at(above - 1) == id;
    }

    private long at(int index) {
        return ring[head + index & ring.length - 1];
    }

    private void append(long id) {
        if (size == ring.length) {
            resize(ring.length * 2);
        }
        ring[head + size & ring.length - 1] = id;
        size++;
    }

    private void resize(int capacity) {
        long[] larger = new long[capacity];
        for (int i = 0; i < size; i++) {
            larger[i] = at(i);
        }
        ring = larger;
        head = 0;
    }

    private void compact(LongPredicate present) {
        long[] kept = new long[Math.max(MIN_CAPACITY, Integer.highestOneBit(Math.max(1, live)) * 2)];
        int count = 0;
        for (int i = 0; i < size; i++) {
            long id = at(i);
            if (present.test(id)) {
                kept[count++] = id;
            }
        }
        ring = kept;
        head = 0;
        size = count;
        hint = -1;
    }

    private void clear() {
        head = 0;
        size = 0;
        hint = -1;
        returned = null;
        if (ring.length > MIN_SIZE_TO_COMPACT) {
            ring = new long[MIN_CAPACITY];
        }
    }

    @Override
    public String toString() {
        return live + " live IDs in " + Arrays.toString(ring);
    }
}
