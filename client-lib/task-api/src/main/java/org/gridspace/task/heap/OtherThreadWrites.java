package org.gridspace.task.heap;

import java.lang.invoke.VarHandle;
import java.util.List;

/**
 * A snapshot of the changes that a thread has made to shared objects outside any monitor and has not yet sent to the
 * space. Another thread uses the snapshot to publish these changes. If the writing thread enters a monitor in the
 * meantime, the values read from its objects may reflect a half-finished synchronized block and must not be published.
 * Created under the heap lock.
 */
final class OtherThreadWrites {
    private final ThreadHeapState state;
    private final int entries;
    private final List<DirtyFields> dirtyObjects;

    OtherThreadWrites(ThreadHeapState state) {
        this.state = state;
        this.entries = state.entries();
        this.dirtyObjects = state.dirtyObjects();
        dirtyObjects.removeIf(OtherThreadWrites::isPublished);
    }

    /**
     * Returns whether the space already has all of these writes. A thread may have written many objects long ago and
     * been blocked ever since.
     */
    private static boolean isPublished(DirtyFields dirtyFields) {
        ObjectNode node = dirtyFields.node;
        if (!node.published || node.sending > 0) { // changes in flight must arrive before any later ones
            return false;
        }
        for (int field = 0; field < node.known.length; field++) {
            if (dirtyFields.hasWritten(field)
                    && !node.heap
                            .slotCodec()
                            .matches(node.known[field], node.object.fields().sharedField(field))) {
                return false;
            }
        }
        return true;
    }

    List<DirtyFields> dirtyObjects() {
        return dirtyObjects;
    }

    /**
     * Returns whether the thread has entered a monitor since this object was created. If not, all values read before
     * this call were read before it entered one.
     */
    boolean hasEntered() {
        VarHandle.loadLoadFence();
        return state.entries() != entries;
    }
}
