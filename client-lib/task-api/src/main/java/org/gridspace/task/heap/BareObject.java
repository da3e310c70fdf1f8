package org.gridspace.task.heap;

/**
 * A shared object without fields that replaces {@code new Object()} when Gridspace rewrites (weaves) a program's
 * bytecode. It has the same identity in all processes, so programs can use it as a lock or compare it.
 */
public final class BareObject extends HeapObject implements Woven {
    private static final long serialVersionUID = 1L;

    /** Creates an object that is local to this process until it is shared. */
    public BareObject() {}

    /** Creates the local copy of an object that another process has shared. */
    BareObject(Hollow hollow) {
        super(hollow);
    }

    @Override
    public String sharedFields() {
        return "";
    }
}
