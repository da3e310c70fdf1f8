package org.gridspace.task;

import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.Hollow;

/**
 * Base class for objects that a master and the tasks of its job share in the same way as threads share objects. Field
 * access, {@code synchronized}, {@code volatile}, {@code wait} and {@code notify} have their usual meaning across
 * machines.
 */
@PublicApi
public abstract class SharedObject extends HeapObject {
    /**
     * Creates an object that is local to this process until it is shared.
     *
     * @throws IllegalStateException if the subclass has not been woven
     */
    protected SharedObject() {}

    /**
     * Creates an empty object whose fields are loaded later. Called only by the constructor that weaving adds to
     * subclasses.
     */
    @Internal
    protected SharedObject(Hollow hollow) {
        super(hollow);
    }
}
