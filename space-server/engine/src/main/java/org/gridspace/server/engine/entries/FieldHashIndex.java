package org.gridspace.server.engine.entries;

import java.util.function.LongPredicate;

/**
 * A hash index of entries. It serves the templates of one shape, that is, templates with the same type and the same
 * non-null fields. It maps the hash of those fields to a single entry or to a queue of entries. Callers must still
 * compare the bytes.
 *
 * <p>The index is built lazily. It covers the entries up to a certain ID and is extended when a query finds no match
 * among them, so no entry is scanned twice. Once the index has reached the newest entry, it is complete, and each new
 * entry is indexed immediately.
 */
public final class FieldHashIndex {
    private static final int LARGE = 1 << 15;

    private final long mask;
    private final FieldHash hash;
    private final LongHashTable table = new LongHashTable();
    private final IntKeyedObjectTable<IdQueue> queues = new IntKeyedObjectTable<>();
    private long queueBytes;
    private long coveredUpTo;
    private boolean complete;
    private long lastUsed;

    FieldHashIndex(long mask, FieldHash hash) {
        this.mask = mask;
        this.hash = hash;
    }

    public long mask() {
        return mask;
    }

    long lastUsed() {
        return lastUsed;
    }

    void use(long time) {
        lastUsed = time;
    }

    boolean isComplete() {
        return complete;
    }

    long coveredUpTo() {
        return coveredUpTo;
    }

    /** Returns whether the given entry must be in this index, provided that it is in the indexed set. */
    public boolean covers(long id) {
        return complete || id <= coveredUpTo;
    }

    /** Extends the index to cover the next batch of entries. */
    void extend(PrefetchBatch batch) {
        batch.hash(hash, mask, table);
        for (int i = 0; i < batch.count(); i++) {
            coveredUpTo = batch.id(i);
            add(batch.id(i), batch.key(i));
        }
    }

    /** Marks the index as complete because it has reached the newest entry. */
    void completed() {
        complete = true;
    }

    /** Returns the memory that the index uses, in bytes. */
    public long bytes() {
        return IndexBudget.EMPTY_INDEX_BYTES + table.bytes() + queueBytes;
    }

    /** Returns the memory that the hash table may gain at once with this many more entries, in bytes. */
    long growthBytes(int entries) {
        return table.growthBytes(entries);
    }

    /** Returns whether the index is too large to stay in the CPU cache. */
    boolean isLarge() {
        return table.size() > LARGE;
    }

    /** Loads the bucket for a hash into the CPU cache. The return value is meaningless. */
    long prefetch(long key) {
        return table.prefetch(key);
    }

    void add(long id, byte[] fields) {
        add(id, hash.of(fields, mask));
    }

    private void add(long id, long key) {
        if (key == FieldHash.NONE) {
            return;
        }
        long head = table.get(key);
        if (head == LongHashTable.ABSENT) {
            table.put(key, id);
        } else if (head > 0) {
            IdQueue queue = new IdQueue();
            queue.add(Math.min(head, id));
            queue.add(Math.max(head, id));
            table.put(key, -1 - queues.add(queue));
            queueBytes += queue.bytes();
        } else {
            IdQueue queue = queue(head);
            queueBytes -= queue.bytes();
            queue.add(id);
            queueBytes += queue.bytes();
        }
    }

    void remove(long id, byte[] fields, LongPredicate present) {
        long key = hash.of(fields, mask);
        if (key == FieldHash.NONE) {
            return;
        }
        long head = table.get(key);
        if (head > 0) {
            table.remove(key);
            return;
        }
        IdQueue queue = queue(head);
        queueBytes -= queue.bytes();
        queue.remove(id, present);
        if (queue.isEmpty()) {
            table.remove(key);
            queues.release((int) (-1 - head));
        } else {
            queueBytes += queue.bytes();
        }
    }

    /** Returns the lowest entry ID greater than {@code after} that has the given hash, or -1 if there is none. */
    long next(long key, long after, LongPredicate present) {
        long head = table.get(key);
        if (head == LongHashTable.ABSENT) {
            return -1;
        }
        if (head > 0) {
            return head > after ? head : -1;
        }
        return queue(head).next(after, present);
    }

    /** Receives the contents of an index. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long key, long id);
    }

    /** Visits every indexed entry with its hash, without changing the index. */
    public void forEach(LongPredicate present, Visitor visitor) {
        table.forEach((key, head) -> {
            if (head > 0) {
                visitor.visit(key, head);
            } else {
                queue(head).forEach(present, id -> visitor.visit(key, id));
            }
        });
    }

    private IdQueue queue(long head) {
        return queues.get((int) (-1 - head));
    }
}
