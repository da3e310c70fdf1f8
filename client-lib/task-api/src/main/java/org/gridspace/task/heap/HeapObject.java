package org.gridspace.task.heap;

import java.io.NotSerializableException;
import java.io.Serializable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Base class of all shared objects. It holds the process-local state that links an object to its node in a shared heap.
 */
public abstract class HeapObject implements Serializable {
    private static final long serialVersionUID = 1L;

    static {
        SharedObjectUsageFlag.begin();
    }

    /**
     * Whether the object is stale and must be refreshed before its fields are read. Written under the heap lock.
     * Threads that must see the flag do so through an acquire operation.
     */
    @SuppressWarnings("checkstyle:MemberName")
    protected transient boolean gridspace$old; // read by woven code, as is gridspace$looked
    /** The object's node, or null while the object is not shared. Written under the heap lock. */
    transient volatile @Nullable ObjectNode node;

    /**
     * The value of {@link SharedMemory#arrivals} at which the arrays in this object's fields were last known to be up
     * to date.
     */
    @SuppressWarnings("checkstyle:MemberName")
    protected transient int gridspace$looked;

    private transient volatile @Nullable Monitor monitor;
    /**
     * The identity hash code. It is 0 until it is first requested or the object is shared, and never changes
     * afterwards. Written while synchronized on this object.
     */
    private transient int hash;

    /**
     * Creates an object that is local to this process until it is shared.
     *
     * @throws IllegalStateException if its class is not woven
     */
    protected HeapObject() {
        if (!ReflectiveFields.areAllowed()) {
            UnwovenClassCheck.requireWoven(getClass());
        }
        gridspace$looked = SharedMemory.arrivals; // the arrays of a new object are up to date
    }

    /** Creates the local copy of a shared object, whose fields are loaded later. */
    protected HeapObject(Hollow hollow) {}

    /** Returns an identity hash code that is the same in all processes. */
    @Override
    public int hashCode() {
        return identityHash();
    }

    /** Compares by identity. A process has only one instance of each shared object. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /**
     * Returns the replacement for {@link System#identityHashCode}. It is positive, and becomes part of the node number
     * when the object is shared.
     */
    final int identityHash() {
        int assigned = hash;
        return assigned == 0 ? identityHash(ThreadLocalRandom.current().nextLong()) : assigned;
    }

    /** Returns the identity hash code, deriving it from the given number if it is not set yet. */
    final synchronized int identityHash(long number) {
        if (hash == 0) {
            hash = Math.max(1, (int) number & Integer.MAX_VALUE);
        }
        return hash;
    }

    final Monitor monitor() {
        Monitor existing = monitor;
        return existing == null ? makeMonitor() : existing;
    }

    /** Returns the object's monitor, or null if it has never been used. */
    final @Nullable Monitor madeMonitor() {
        return monitor;
    }

    private synchronized Monitor makeMonitor() {
        Monitor current = monitor;
        if (current == null) {
            current = new Monitor(this);
            monitor = current;
        }
        return current;
    }

    /**
     * Replaces this object with a {@link SharedReference} during serialization. The object is shared from then on.
     *
     * @throws NotSerializableException if the object is not yet shared and is not being serialized for a task or a
     *     shared field
     */
    protected final Object writeReplace() throws NotSerializableException {
        UnpublishedNodes unpublished = UnpublishedNodes.current();
        ObjectNode shared = node;
        if (shared != null && shared.published && (unpublished == null || shared.heap != unpublished.heap)) {
            if (unpublished != null) {
                unpublished.heap.port().shares(getClass());
                if (unpublished.areSent()) {
                    onCaptured(shared.heap.port());
                }
            }
            return SharedReference.to(shared);
        } else if (unpublished != null) {
            return SharedReference.to(unpublished.heap.resolver().nodeOf(this, unpublished));
        }
        throw new NotSerializableException(
                getClass().getName() + ": a shared object can be serialized only with a task that"
                        + " captures it or in a field of another shared object");
    }

    /** The effect of a thread's work in a monitor, which decides what it publishes when it exits or waits. */
    enum Effect {
        /** Nothing that another thread could observe. */
        NONE,
        /** A change, after which the thread's own work continues. */
        CHANGE,
        /** The end of a section; see {@link HeldValues}. */
        END_OF_SECTION
    }

    /** Returns what the owner of the monitor has done since the last call. */
    Effect takeEffect() {
        return Effect.END_OF_SECTION;
    }

    /** Called when this object is about to become part of a heap. */
    void onShared(LocalHeap heap) {}

    /** Called when a task, or a value in another heap, captures this object of the heap with the given port. */
    void onCaptured(HeapPort port) {}

    /** Returns an accessor that reads and writes this object's fields by number. */
    final Woven fields() {
        return this instanceof Woven woven ? woven : new ReflectiveFields(this);
    }
}
