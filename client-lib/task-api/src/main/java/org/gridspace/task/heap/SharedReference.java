package org.gridspace.task.heap;

import java.io.InvalidObjectException;
import java.io.Serializable;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.SharedClassDescriptor;

/**
 * The serialized form of a shared object, which identifies its heap and node. Deserialization finds or creates the only
 * local instance of that object.
 *
 * @param heapHigh the upper 64 bits of the heap ID
 * @param heapLow the lower 64 bits of the heap ID
 * @param node the object's node number
 * @param type the object's class, as returned by {@link FieldList#type}
 */
public record SharedReference(long heapHigh, long heapLow, long node, String type) implements Serializable {
    static SharedReference to(ObjectNode node) {
        ReferencedSharedObjects.written(node);
        return new SharedReference(node.heap.id().high(), node.heap.id().low(), node.number, node.fields.type());
    }

    private Object readResolve() throws InvalidObjectException {
        LocalHeap heap = SharedHeap.known(new HeapId(heapHigh, heapLow));
        if (heap == null) {
            throw new InvalidObjectException(
                    "cannot resolve a reference to a shared object: its job has ended or is unknown in this process, or this process uses the object with the credentials of several grid members: "
                            + SharedClassDescriptor.className(type));
        }
        TaskGuard guard = heap.port().guard();
        if (guard != null) {
            guard.beforeAccess();
        }
        try {
            HeapObject object = heap.resolver().object(node, type);
            ReferencedSharedObjects.read(object.node);
            return object;
        } catch (IllegalArgumentException e) {
            InvalidObjectException problem = new InvalidObjectException(String.valueOf(e.getMessage()));
            problem.initCause(e);
            throw problem;
        }
    }
}
