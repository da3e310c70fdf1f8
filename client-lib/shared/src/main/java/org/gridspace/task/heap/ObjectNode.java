package org.gridspace.task.heap;

import java.util.Arrays;
import java.util.TreeMap;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.jspecify.annotations.Nullable;

/** What a process knows of a shared object. Guarded by the heap's lock but for what says otherwise. */
final class ObjectNode extends Node {
    final HeapObject object;
    final FieldList fields;
    /** What the space has in each field, as far as this process knows. */
    final byte[][] known;
    /** What processes claim of it, as {@link Claims} has it: by the place that each has taken behind the fields. */
    final TreeMap<Integer, byte[]> claims = new TreeMap<>();
    /** As of which arrival of changed arrays those in its fields are up to date. */
    int looked = -1;
    /** Who touched it last. What is in it belongs to that one's thread, so the thread needn't do more than look. */
    @Nullable
    Touch recent;

    /** Whether this process has pinned it for good. Any thread may look. */
    volatile boolean isPinned;

    ObjectNode(Heap heap, long number, HeapObject object) {
        super(heap, number);
        this.object = object;
        this.fields = FieldList.of(object);
        this.known = new byte[fields.size()][];
        Arrays.fill(known, Slots.NULL);
        object.identityHash(number);
    }

    @Override
    byte[][] slots() {
        return known;
    }

    /** Whether it's known to stay as long as its heap. */
    boolean stays() {
        return isPinned || HeapLimits.isRoot(number);
    }

    @Override
    void outdate(long version) {
        super.outdate(version);
        object.gridspace$old = isOld();
    }

    @Override
    void upToDate(long epoch) {
        super.upToDate(epoch);
        object.gridspace$old = isOld();
    }

    @Override
    void discard() {
        super.discard();
        object.gridspace$old = true;
    }
}
