package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set of pairs of longs, in blocks that grow and shrink in small steps. A pair takes 16 to about 22 bytes, and
 * no operation allocates more than one block. The set has one position, which {@link #seek} sets and any change invalidates.
 */
final class SortedPairs {
    private static final int MAX_ROWS = 64;
    private static final int STEP_ROWS = 8;
    private static final int BLOCK_BYTES = 64;

    private final List<Block> blocks = new ArrayList<>(0);
    private @Nullable Block spare; // a set that is often empty needs no new block each time
    private long bytes;
    private int block;
    private int row;

    private static final class Block {
        long[] pairs = {};
        int size;
        long lastKey; // a copy of the last pair, which spares the search for a block two cache misses in each step
        long lastValue;

        void copyLast() {
            lastKey = pairs[2 * size - 2];
            lastValue = pairs[2 * size - 1];
        }

        boolean isBelow(int row, long key, long value) {
            return pairs[2 * row] < key || pairs[2 * row] == key && pairs[2 * row + 1] < value;
        }

        boolean endsBelow(long key, long value) {
            return lastKey < key || lastKey == key && lastValue < value;
        }
    }

    long bytes() {
        return bytes;
    }

    /** Moves to the first pair that is not below the given one, and returns whether there is such a pair. */
    boolean seek(long key, long value) {
        if (blocks.isEmpty()) {
            return false;
        } else if (!isBlockFor(block, key, value)) { // successive searches are usually close to each other
            block = blockFor(key, value);
        }
        Block found = blocks.get(block);
        int low = 0;
        int high = found.size;
        if (row < high && !found.isBelow(row, key, value) && (row == 0 || found.isBelow(row - 1, key, value))) {
            return true;
        }
        while (low < high) {
            int middle = low + high >>> 1;
            if (found.isBelow(middle, key, value)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        row = low;
        return row < found.size;
    }

    /** Returns the first long of the pair at the position. */
    long key() {
        return blocks.get(block).pairs[2 * row];
    }

    /** Returns the second long of the pair at the position. */
    long value() {
        return blocks.get(block).pairs[2 * row + 1];
    }

    /** Returns the number of pairs with the key whose value is at least {@code leastValue} and below {@code endValue}. */
    int count(long key, long leastValue, long endValue) {
        if (!seek(key, leastValue)) {
            return 0;
        }
        int first = block;
        int count = -row;
        seek(key, endValue);
        for (int i = first; i < block; i++) {
            count += blocks.get(i).size;
        }
        return count + row;
    }

    /** Returns whether at least {@code count} pairs have a key of up to {@code lastKey}. */
    boolean hasAtLeast(int count, long lastKey) {
        int left = count;
        for (Block each : blocks) {
            if (left <= each.size) {
                return each.pairs[2 * (left - 1)] <= lastKey;
            }
            left -= each.size;
        }
        return false;
    }

    /** Returns the lowest value of a key that is at least the given one, or 0 if there is none. */
    long firstValue(long key, long leastValue) {
        return seek(key, leastValue) && key() == key ? value() : 0;
    }

    /** Returns the two longs of each pair, in order. */
    long[] toArray() {
        var all = new LongArrayList();
        blocks.forEach(each -> all.addElements(all.size(), each.pairs, 0, 2 * each.size));
        return all.toLongArray();
    }

    /** Adds a pair, unless the set contains it. */
    void add(long key, long value) {
        if (contains(key, value)) {
            return;
        } else if (blocks.isEmpty()) {
            block = 0;
            row = 0;
            newBlock(0);
        } else if (blocks.get(block).size == MAX_ROWS) {
            split();
        }
        Block into = blocks.get(block);
        if (2 * into.size == into.pairs.length) {
            resize(into, Math.min(MAX_ROWS, into.size + STEP_ROWS));
        }
        System.arraycopy(into.pairs, 2 * row, into.pairs, 2 * row + 2, 2 * (into.size++ - row));
        into.pairs[2 * row] = key;
        into.pairs[2 * row + 1] = value;
        into.copyLast();
    }

    /** Removes a pair, if the set contains it. */
    void remove(long key, long value) {
        if (!contains(key, value)) {
            return;
        }
        Block from = blocks.get(block);
        System.arraycopy(from.pairs, 2 * row + 2, from.pairs, 2 * row, 2 * (--from.size - row));
        if (from.size == 0) {
            bytes -= BLOCK_BYTES + (long) Long.BYTES * from.pairs.length;
            spare = blocks.remove(block);
            return;
        }
        from.copyLast();
        if (from.pairs.length / 2 - from.size >= 2 * STEP_ROWS) {
            resize(from, from.size);
        }
    }

    boolean contains(long key, long value) {
        return seek(key, value) && key() == key && value() == value;
    }

    private boolean isBlockFor(int at, long key, long value) {
        return at < blocks.size()
                && (at == blocks.size() - 1 || !blocks.get(at).endsBelow(key, value))
                && (at == 0 || blocks.get(at - 1).endsBelow(key, value));
    }

    /** Returns the first block that does not end below the pair, or the last block if there is none. */
    private int blockFor(long key, long value) {
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = low + high >>> 1;
            if (blocks.get(middle).endsBelow(key, value)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Halves the block at the position, and keeps the position. */
    private void split() {
        Block lower = blocks.get(block);
        Block upper = newBlock(block + 1);
        int half = MAX_ROWS / 2;
        resize(upper, half);
        System.arraycopy(lower.pairs, 2 * half, upper.pairs, 0, 2 * half);
        resize(lower, half);
        lower.size = half;
        upper.size = half;
        lower.copyLast();
        upper.copyLast();
        if (row >= half) {
            block++;
            row -= half;
        }
    }

    private Block newBlock(int at) {
        Block made = spare == null ? new Block() : spare;
        spare = null;
        blocks.add(at, made);
        bytes += BLOCK_BYTES + (long) Long.BYTES * made.pairs.length;
        return made;
    }

    private void resize(Block resized, int rows) {
        bytes += Long.BYTES * (2L * rows - resized.pairs.length);
        resized.pairs = Arrays.copyOf(resized.pairs, 2 * rows);
    }
}
