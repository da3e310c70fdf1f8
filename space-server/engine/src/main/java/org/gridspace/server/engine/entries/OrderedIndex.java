package org.gridspace.server.engine.entries;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A sorted index for range queries on one field. Entries are grouped by their values in the fields that a template sets
 * (the template's shape). Within a group, entries are ordered by the value of the indexed field, and then by age. The
 * index contains only entries whose value has one particular type tag. For {@link FieldRange#ANY_TAG}, it contains
 * entries with any value, which then includes its tag, followed by those whose field is null.
 *
 * <p>The index consists of sorted blocks of rows. A row has three longs: the hash of the shape's fields, the first
 * eight bytes of the value after the tag, and the entry ID combined with the value's length. The entry itself is read
 * only to compare longer values with the same prefix, so a search touches only a few cache lines however large the
 * space is.
 */
public final class OrderedIndex {
    /** The memory to expect for each entry, including the unused rows of blocks. */
    static final int ENTRY_BYTES = 28;

    private static final int WIDTH = 3;
    private static final int BLOCK_ROWS = 256;
    private static final int BUILT_ROWS = BLOCK_ROWS * 3 / 4;
    private static final int STEP_ROWS = 32;
    private static final int BLOCK_BYTES = 48;
    private static final int PREFIX_BYTES = 8;
    private static final int LONG_VALUE = PREFIX_BYTES + 1; // the length recorded for all longer values
    private static final int NULL_VALUE = LONG_VALUE + 1; // the length recorded for null, with the highest prefix
    private static final int LENGTH_SHIFT = 59;
    private static final long ID_MASK = (1L << LENGTH_SHIFT) - 1;
    private static final byte[] NOTHING = {};

    private final long mask;
    private final FieldRange indexed; // has no bounds
    private final int tagBytes; // the leading bytes that all values share
    private final FieldHash hash;
    private final EntryTable entries;
    private final List<Block> blocks = new ArrayList<>();
    private final Row probe = new Row();
    private long lastUsed;
    private long bytes = IndexBudget.EMPTY_INDEX_BYTES;

    private static final class Block {
        private long[] rows = {};
        private int size;
    }

    /** A search key. The range of {@code bytes} holds the field's value without a shared tag. */
    private static final class Row {
        private long key;
        private long prefix;
        private long tail;
        private byte[] bytes = NOTHING;
        private int from;
        private int to;
    }

    OrderedIndex(long mask, FieldRange range, FieldHash hash, EntryTable entries) {
        this.mask = mask;
        this.indexed = new FieldRange(range.field(), range.tag(), null, true, null, true, false, range.key());
        this.tagBytes = range.tag() == FieldRange.ANY_TAG ? 0 : 1;
        this.hash = hash;
        this.entries = entries;
    }

    /** Returns whether this index can answer templates with the given shape and range. */
    boolean serves(long shape, FieldRange range) {
        return mask == shape
                && indexed.field() == range.field()
                && indexed.tag() == range.tag()
                && Objects.equals(indexed.key(), range.key());
    }

    long lastUsed() {
        return lastUsed;
    }

    void use(long time) {
        lastUsed = time;
    }

    /** Returns the number of indexed entries. */
    public int size() {
        int size = 0;
        for (Block block : blocks) {
            size += block.size;
        }
        return size;
    }

    /** Returns the memory that the index uses, in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Adds an entry, unless it has no value that this index covers. */
    void add(long id, byte[] fields) {
        if (!probeFor(id, fields)) {
            return;
        }
        if (blocks.isEmpty()) {
            newBlock(0);
        }
        int at = blockFor(probe);
        Block block = blocks.get(at);
        if (block.size == BLOCK_ROWS) {
            split(at);
            at = blockFor(probe);
            block = blocks.get(at);
        }
        insert(block, place(block, probe));
    }

    /** Removes an entry, which must still be in the entry table. */
    void remove(long id, byte[] fields) {
        if (!probeFor(id, fields)) {
            return;
        }
        int at = blockFor(probe);
        Block block = blocks.get(at);
        int place = place(block, probe);
        if (place >= block.size || (block.rows[place * WIDTH + 2] & ID_MASK) != id) {
            throw new IllegalStateException("entry " + id + " is missing from the ordered index");
        }
        int rest = (block.size - place - 1) * WIDTH;
        System.arraycopy(block.rows, (place + 1) * WIDTH, block.rows, place * WIDTH, rest);
        if (--block.size == 0) {
            blocks.remove(at);
            bytes -= BLOCK_BYTES + (long) Long.BYTES * block.rows.length;
        } else if (block.rows.length / WIDTH - block.size >= 2 * STEP_ROWS) {
            resize(block, block.size);
        }
    }

    /** Iterates in order over the rows with one key. Valid only during one command. */
    final class Cursor {
        private int block;
        private int place;
        private final long key;

        private Cursor(long key) {
            this.key = key;
        }

        /** Returns the next entry with the key, or -1 if there is none. */
        long next() {
            while (block < blocks.size() && place >= blocks.get(block).size) {
                block++;
                place = 0;
            }
            if (block >= blocks.size()) {
                return -1;
            }
            long[] rows = blocks.get(block).rows;
            int row = place++ * WIDTH;
            return rows[row] == key ? rows[row + 2] & ID_MASK : -1;
        }
    }

    /**
     * Returns a cursor at the first entry that can be in a range.
     *
     * @param key the hash of the shape's fields
     * @param range the range to search
     */
    Cursor from(long key, FieldRange range) {
        byte[] low = range.low();
        if (low == null) {
            set(key, NOTHING, 0, 0, 0);
        } else {
            set(key, low, 1, low.length, range.lowIncluded() ? 0 : ID_MASK);
        }
        return at(key);
    }

    /** Returns a cursor positioned after the given entry, which may already have been removed. */
    Cursor after(long key, long id, byte[] fields) {
        probeFor(id + 1, fields);
        probe.key = key;
        return at(key);
    }

    private Cursor at(long key) {
        var cursor = new Cursor(key);
        if (!blocks.isEmpty()) {
            cursor.block = blockFor(probe);
            cursor.place = place(blocks.get(cursor.block), probe);
        }
        return cursor;
    }

    /** Fills an empty index with a merge sort of its blocks, which needs memory for only a few more blocks. */
    void build(LongSupplier ids) {
        var runs = new ArrayDeque<ArrayDeque<Block>>();
        var spare = new ArrayDeque<Block>();
        int count = 0;
        for (Block block; (block = nextBlock(ids, spare)).size > 0; ) {
            var run = new ArrayDeque<>(List.of(block));
            for (int merges = Integer.numberOfTrailingZeros(++count); merges > 0; merges--) {
                run = merge(runs.pop(), run, spare);
            }
            runs.push(run);
        }
        while (runs.size() > 1) {
            runs.push(merge(runs.pop(), runs.pop(), spare));
        }
        runs.forEach(blocks::addAll);
        bytes += blocks.size() * (BLOCK_BYTES + (long) Long.BYTES * WIDTH * BUILT_ROWS);
    }

    /** Returns a sorted block of the next entries, which is empty if there are none. */
    private Block nextBlock(LongSupplier ids, ArrayDeque<Block> spare) {
        Block block = emptyBlock(spare);
        for (long id; block.size < BUILT_ROWS && (id = ids.getAsLong()) >= 0; ) {
            if (probeFor(id, entries.fields(id))) {
                insert(block, place(block, probe));
            }
        }
        return block;
    }

    private static Block emptyBlock(ArrayDeque<Block> spare) {
        Block block = spare.isEmpty() ? new Block() : spare.pop();
        block.rows = block.rows.length == 0 ? new long[WIDTH * BUILT_ROWS] : block.rows;
        block.size = 0;
        return block;
    }

    /** Merges two sorted runs of blocks, and moves their blocks to {@code spare} as it uses them up. */
    private ArrayDeque<Block> merge(ArrayDeque<Block> one, ArrayDeque<Block> other, ArrayDeque<Block> spare) {
        var merged = new ArrayDeque<Block>(one.size() + other.size());
        Block into = null;
        Block left = one.poll();
        Block right = other.poll();
        int leftRow = 0;
        int rightRow = 0;
        while (left != null || right != null) {
            if (into == null || into.size == BUILT_ROWS) {
                into = emptyBlock(spare);
                merged.add(into);
            }
            if (left != null && (right == null || isBefore(left, leftRow, right, rightRow))) {
                append(into, left, leftRow);
                if (++leftRow == left.size) {
                    spare.push(left);
                    left = one.poll();
                    leftRow = 0;
                }
            } else if (right != null) {
                append(into, right, rightRow);
                if (++rightRow == right.size) {
                    spare.push(right);
                    right = other.poll();
                    rightRow = 0;
                }
            }
        }
        return merged;
    }

    private static void append(Block into, Block from, int row) {
        int at = into.size++ * WIDTH;
        for (int i = 0; i < WIDTH; i++) {
            into.rows[at + i] = from.rows[row * WIDTH + i];
        }
    }

    private boolean isBefore(Block one, int row, Block other, int otherRow) {
        int at = otherRow * WIDTH;
        probe.key = other.rows[at];
        probe.prefix = other.rows[at + 1];
        probe.tail = other.rows[at + 2];
        if (probe.tail >>> LENGTH_SHIFT == LONG_VALUE && probe.prefix == one.rows[row * WIDTH + 1]) {
            probe.bytes = indexed.keyed(entries.fields(probe.tail & ID_MASK));
            probe.from = indexed.valueStart(probe.bytes) + tagBytes;
            probe.to = indexed.valueEnd(probe.bytes);
        }
        return compare(one.rows, row * WIDTH, probe) < 0;
    }

    /** Visits the entries in order. */
    public void forEach(LongConsumer visitor) {
        for (Block block : blocks) {
            for (int i = 0; i < block.size; i++) {
                visitor.accept(block.rows[i * WIDTH + 2] & ID_MASK);
            }
        }
    }

    /** Returns whether an entry with these fields belongs in this index. */
    public boolean covers(byte[] fields) {
        return probeFor(1, fields);
    }

    /** Compares two entries that belong in this index, using only their fields and IDs rather than the rows. */
    public int compare(long one, byte[] oneFields, long other, byte[] otherFields) {
        int byKey = Long.compare(hash.of(oneFields, mask), hash.of(otherFields, mask));
        return byKey != 0 ? byKey : indexed.compare(oneFields, one, otherFields, other);
    }

    private boolean probeFor(long id, byte[] entry) {
        byte[] fields = indexed.keyed(entry);
        int start = indexed.valueStart(fields);
        int end = start < 0 ? start : indexed.valueEnd(fields);
        if (indexed.tag() != FieldRange.ANY_TAG && (start == end || fields[start] != indexed.tag())) {
            return false;
        }
        long key = hash.of(entry, mask);
        set(key, fields, start + tagBytes, end, id);
        if (start < 0) {
            probe.prefix = -1;
            probe.tail = (long) NULL_VALUE << LENGTH_SHIFT | id;
        }
        return key != FieldHash.NONE;
    }

    private void set(long key, byte[] bytes, int from, int to, long id) {
        long prefix = 0;
        for (int i = 0; i < PREFIX_BYTES; i++) {
            prefix = prefix << 8 | (from + i < to ? bytes[from + i] & 0xff : 0);
        }
        probe.key = key;
        probe.prefix = prefix;
        probe.tail = (long) Math.min(LONG_VALUE, to - from) << LENGTH_SHIFT | id;
        probe.bytes = bytes;
        probe.from = from;
        probe.to = to;
    }

    /** Returns the last block that does not start after the row, or the first block if there is none. */
    private int blockFor(Row row) {
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = low + high + 1 >>> 1;
            if (compare(blocks.get(middle).rows, 0, row) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the first position in a block that is not before the row. */
    private int place(Block block, Row row) {
        int low = 0;
        int high = block.size;
        while (low < high) {
            int middle = low + high >>> 1;
            if (compare(block.rows, middle * WIDTH, row) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int compare(long[] rows, int at, Row row) {
        if (rows[at] != row.key) {
            return Long.compare(rows[at], row.key);
        }
        if (rows[at + 1] != row.prefix) {
            return Long.compareUnsigned(rows[at + 1], row.prefix);
        }
        long tail = rows[at + 2];
        if (tail >>> LENGTH_SHIFT == LONG_VALUE && row.tail >>> LENGTH_SHIFT == LONG_VALUE) {
            byte[] fields = indexed.keyed(entries.fields(tail & ID_MASK));
            int start = indexed.valueStart(fields) + tagBytes;
            int order = Arrays.compareUnsigned(fields, start, indexed.valueEnd(fields), row.bytes, row.from, row.to);
            if (order != 0) {
                return order;
            }
        }
        return Long.compareUnsigned(tail, row.tail);
    }

    private void split(int at) {
        Block full = blocks.get(at);
        Block upper = newBlock(at + 1);
        int half = full.size / 2;
        upper.size = full.size - half;
        resize(upper, upper.size);
        System.arraycopy(full.rows, half * WIDTH, upper.rows, 0, upper.size * WIDTH);
        full.size = half;
        resize(full, half);
    }

    private Block newBlock(int at) {
        var made = new Block();
        blocks.add(at, made);
        bytes += BLOCK_BYTES;
        return made;
    }

    private void resize(Block block, int rows) {
        bytes += Long.BYTES * ((long) rows * WIDTH - block.rows.length);
        block.rows = Arrays.copyOf(block.rows, rows * WIDTH);
    }

    private void insert(Block block, int place) {
        if (block.size * WIDTH == block.rows.length) {
            resize(block, Math.min(BLOCK_ROWS, block.size + STEP_ROWS));
        }
        int row = place * WIDTH;
        System.arraycopy(block.rows, row, block.rows, row + WIDTH, (block.size - place) * WIDTH);
        block.rows[row] = probe.key;
        block.rows[row + 1] = probe.prefix;
        block.rows[row + 2] = probe.tail;
        block.size++;
    }
}
