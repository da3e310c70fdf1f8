package org.gridspace.task.heap;

/** What {@code new Object()} makes in woven code: there to be locked, or compared, and the same one for all processes. */
public final class BareObject extends HeapObject implements Woven {
    private static final long serialVersionUID = 1L;

    /** One that is only this process's so far. */
    public BareObject() {}

    /** One that is another process's, too. */
    BareObject(Hollow hollow) {
        super(hollow);
    }

    @Override
    public String sharedFields() {
        return "";
    }
}
