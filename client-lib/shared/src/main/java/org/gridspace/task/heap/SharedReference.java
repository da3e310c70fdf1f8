package org.gridspace.task.heap;

import java.io.InvalidObjectException;
import java.io.Serializable;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.SharedType;

/**
 * What stands for a shared object where it is serialized: its number in its heap. Reading it makes, or finds, the one object that this process has of it.
 *
 * @param heapHigh the heap's number, its upper half
 * @param heapLow its lower half
 * @param node the object's number
 * @param type its class, as {@link FieldList#type} tells of it
 */
public record SharedReference(long heapHigh, long heapLow, long node, String type) implements Serializable {
    static SharedReference to(ObjectNode node) {
        Mentions.written(node);
        return new SharedReference(node.heap.id().high(), node.heap.id().low(), node.number, node.fields.type());
    }

    private Object readResolve() throws InvalidObjectException {
        Heap heap = SharedHeap.known(new HeapId(heapHigh, heapLow));
        if (heap == null) {
            throw new InvalidObjectException(
                    "a shared object of a job that has ended, or of which nothing is known here: "
                            + SharedType.className(type));
        }
        try {
            HeapObject object = heap.numbers().object(node, type);
            Mentions.read(object.node);
            return object;
        } catch (IllegalArgumentException e) {
            InvalidObjectException problem = new InvalidObjectException(String.valueOf(e.getMessage()));
            problem.initCause(e);
            throw problem;
        }
    }
}
