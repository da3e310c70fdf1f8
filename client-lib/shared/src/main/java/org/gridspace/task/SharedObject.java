package org.gridspace.task;

import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.Hollow;

/**
 * An object that all tasks of a job and their master share, as threads share theirs: its fields, {@code synchronized}, {@code volatile}, {@code wait} and {@code
 * notify} mean the same across machines.
 */
public abstract class SharedObject extends HeapObject {
    /** An object that is only this process's so far. */
    protected SharedObject() {}

    /** For the constructor that weaving adds. */
    protected SharedObject(Hollow hollow) {
        super(hollow);
    }
}
