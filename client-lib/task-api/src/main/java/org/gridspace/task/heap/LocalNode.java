package org.gridspace.task.heap;

import org.jspecify.annotations.Nullable;

/** This process's bookkeeping for one node (an object or array) of a shared heap. Guarded by the heap lock. */
abstract class LocalNode {
    final LocalHeap heap;
    final long number;
    /** Whether the node exists in the space. */
    boolean published;
    /** The collection of new nodes that is about to publish this node, or null if there is none. */
    @Nullable
    UnpublishedNodes publisher;
    /**
     * The epoch up to which all remote changes to this node have been applied. Unless the node is
     * {@linkplain #isStale stale}, it is also current as of the epoch of the {@link LocalHeap}.
     */
    long seen;
    /** The epoch of the latest remote change that this process knows about. */
    long newest;
    /**
     * The number of steps in flight that change this node. Until the space replies, their order relative to remote
     * changes is unknown.
     */
    int sending;
    /** The heap's epoch when the space accepted this process's latest change to the node. */
    long lastWriteEpoch;
    /** Whether the local contents must be discarded and reloaded from the space. */
    boolean mustReload;
    /** The reason why the node's contents cannot be read in this process, or null if they can. */
    @Nullable
    RuntimeException problem;

    LocalNode(LocalHeap heap, long number) {
        this.heap = heap;
        this.number = number;
    }

    /** Returns the last known encoded value in the space of each field or element. Empty for primitive arrays. */
    abstract byte[][] slots();

    /** Returns whether the node has remote changes that have not been applied locally. */
    final boolean isStale() {
        return newest > seen;
    }

    /** Records that another process changed the node at the given epoch. */
    void markStale(long version) {
        if (!isStale()) {
            seen = heap.epoch();
        }
        newest = Math.max(newest, version);
        problem = null;
    }

    /** Records that all changes up to the given epoch have been applied. */
    void markUpToDate(long epoch) {
        seen = Math.max(seen, epoch);
        mustReload = false;
        problem = null;
    }

    /** Returns the epoch after which the space must send changes to bring this copy up to date. */
    final long version() {
        return mustReload ? 0 : isStale() ? seen : heap.epoch();
    }

    /** Marks the local contents as invalid because the space rejected, or may have rejected, changes to them. */
    void discard() {
        mustReload = true;
        seen = 0;
        newest = Long.MAX_VALUE;
    }
}
