package org.gridspace.task.heap;

import java.util.Arrays;
import java.util.TreeMap;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.jspecify.annotations.Nullable;

/**
 * This process's bookkeeping for one object that is shared between processes. Guarded by the heap lock unless noted
 * otherwise.
 */
final class ObjectNode extends LocalNode {
    final HeapObject object;
    final FieldList fields;
    /** The last known encoded value in the space of each field. */
    final byte[][] known;
    /** The claims of processes on this object, keyed by slot index. See {@link CellClaims}. */
    final TreeMap<Integer, byte[]> claims = new TreeMap<>();
    /** The heap's array invalidation count at which the arrays in the fields were last known to be up to date. */
    int arraysCheckedAt = -1;
    /**
     * The dirty marks of the thread that last accessed the object. Only that thread sets the marks, so it can read them
     * without locking.
     */
    @Nullable
    DirtyFields lastAccess;

    /** Whether this process has pinned the object permanently. May be read without the lock. */
    volatile boolean isPinned;
    /** The epoch of the latest remote change in the fields. Written before them, and may be read without the lock. */
    volatile long changedEpoch;

    ObjectNode(LocalHeap heap, long number, HeapObject object) {
        super(heap, number);
        this.object = object;
        this.fields = FieldList.of(object);
        this.known = new byte[fields.size()][];
        Arrays.fill(known, SlotCodec.NULL);
        object.identityHash(number);
    }

    @Override
    byte[][] slots() {
        return known;
    }

    /** Returns whether the object is known to live as long as its heap. */
    boolean isPermanent() {
        return isPinned || HeapLimits.isRoot(number);
    }

    @Override
    void markStale(long version) {
        super.markStale(version);
        object.gridspace$old = isStale();
    }

    @Override
    void markUpToDate(long epoch) {
        super.markUpToDate(epoch);
        object.gridspace$old = isStale();
    }

    @Override
    void discard() {
        super.discard();
        object.gridspace$old = true;
    }
}
