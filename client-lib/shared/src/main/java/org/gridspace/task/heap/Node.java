package org.gridspace.task.heap;

import org.jspecify.annotations.Nullable;

/** What a process knows of a node of a heap. Guarded by the heap's lock. */
abstract class Node {
    final Heap heap;
    final long number;
    /** Whether the space has it. */
    boolean made;
    /** Who is about to give it to the space; null for nobody. */
    @Nullable
    Newcomers giver;
    /** Up to which change of the heap everything that others did to it is here; all that {@link Heap} knows of unless it is {@linkplain #isOld old}. */
    long seen;
    /** The last change by others that this process was told of. */
    long newest;
    /** Steps on their way to the space that change it: until they are answered nobody knows in which order they come with what others do. */
    int sending;
    /** The heap's last change when the space had taken what this process changed last of it. */
    long given;
    /** Whether what is here is to be thrown away for what the space has. */
    boolean forced;
    /** Why what others have made of it can't be read here; null if it can. */
    @Nullable
    RuntimeException problem;

    Node(Heap heap, long number) {
        this.heap = heap;
        this.number = number;
    }

    /** What the space has in each field, or element, as far as this process knows; nothing for primitives. */
    abstract byte[][] slots();

    /** Whether others have done something to it that isn't here. */
    final boolean isOld() {
        return newest > seen;
    }

    /** Others have changed it. */
    void outdate(long version) {
        if (!isOld()) {
            seen = heap.epoch();
        }
        newest = Math.max(newest, version);
        problem = null;
    }

    /** Everything up to this change is here. */
    void upToDate(long epoch) {
        seen = Math.max(seen, epoch);
        forced = false;
        problem = null;
    }

    /** As of which change the space has to tell the rest. */
    final long version() {
        return forced ? 0 : isOld() ? seen : heap.epoch();
    }

    /** What is here isn't to be: it was refused, or may have been. */
    void discard() {
        forced = true;
        seen = 0;
        newest = Long.MAX_VALUE;
    }
}
