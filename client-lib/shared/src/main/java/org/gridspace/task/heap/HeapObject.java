package org.gridspace.task.heap;

import java.io.NotSerializableException;
import java.io.Serializable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** What a process knows of a shared object, in the object itself. */
public abstract class HeapObject implements Serializable {
    private static final long serialVersionUID = 1L;

    static {
        SharedUse.begin();
    }

    /** Whether others have changed it, and something has to be done before its fields are read. Written under the heap's lock; who has to see it has it by an acquire. */
    @SuppressWarnings("checkstyle:MemberName")
    protected transient boolean gridspace$old; // woven code reads it, as the next
    /** Null as long as it is this process's alone. Written under the heap's lock. */
    transient volatile @Nullable ObjectNode node;

    /** Up to which of all heaps' arrivals the arrays in its fields are known not to be old. */
    @SuppressWarnings("checkstyle:MemberName")
    protected transient int gridspace$looked;

    private transient volatile @Nullable Monitor monitor;
    /** 0 until somebody asks for it, or the object is shared; then it stays. Written under this. */
    private transient int hash;

    /**
     * An object that is only this process's so far.
     *
     * @throws IllegalStateException if its class isn't woven
     */
    protected HeapObject() {
        if (!PlainFields.areAllowed()) {
            UnwovenClass.refuse(getClass());
        }
        gridspace$looked = SharedMemory.arrivals; // what it is given is up to date
    }

    /** One that is filled later. */
    protected HeapObject(Hollow hollow) {}

    /** As {@link Object#hashCode}, but the same for all processes. */
    @Override
    public int hashCode() {
        return identityHash();
    }

    /** One object a process: it equals itself only. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** What {@link System#identityHashCode} is to be: more than 0, and part of the object's number when it's shared. */
    final int identityHash() {
        int its = hash;
        return its == 0 ? identityHash(ThreadLocalRandom.current().nextLong()) : its;
    }

    /** The same; out of this number if it has none yet. */
    final synchronized int identityHash(long number) {
        if (hash == 0) {
            hash = Math.max(1, (int) number & Integer.MAX_VALUE);
        }
        return hash;
    }

    final Monitor monitor() {
        Monitor its = monitor;
        return its == null ? makeMonitor() : its;
    }

    /** Its monitor, if anybody was ever in it. */
    final @Nullable Monitor madeMonitor() {
        return monitor;
    }

    private synchronized Monitor makeMonitor() {
        Monitor its = monitor;
        if (its == null) {
            its = new Monitor(this);
            monitor = its;
        }
        return its;
    }

    /**
     * Travels as a reference, and is shared from then on.
     *
     * @throws NotSerializableException if it isn't serialized for tasks
     */
    protected final Object writeReplace() throws NotSerializableException {
        Newcomers newcomers = Newcomers.current();
        ObjectNode its = node;
        if (its != null && its.made && (newcomers == null || its.heap != newcomers.heap)) {
            if (newcomers != null) {
                newcomers.heap.port().shares(getClass());
            }
            return SharedReference.to(its);
        } else if (newcomers != null) {
            return SharedReference.to(newcomers.heap.numbers().nodeOf(this, newcomers));
        }
        throw new NotSerializableException(getClass().getName()
                + ": a shared object travels with tasks that capture it, and in fields of other shared objects");
    }

    /** Its fields, by number. */
    final Woven fields() {
        return this instanceof Woven woven ? woven : new PlainFields(this);
    }
}
