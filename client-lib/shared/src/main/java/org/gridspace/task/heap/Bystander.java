package org.gridspace.task.heap;

import java.lang.invoke.VarHandle;
import java.util.List;

/**
 * A thread that is in no monitor while another one gives up what it has written. Should it enter one meanwhile, what was found in its objects since may be half of what it does there. Made under the heap's
 * lock.
 */
final class Bystander {
    private final Turn turn;
    private final int entries;
    private final List<Touch> touches;

    Bystander(Turn turn) {
        this.turn = turn;
        this.entries = turn.entries();
        this.touches = turn.touches();
        touches.removeIf(Bystander::isGivenUp);
    }

    /** Whether the space has all of it: a thread may have written much long ago, and be waiting for something since. */
    private static boolean isGivenUp(Touch touch) {
        ObjectNode node = touch.node;
        if (!node.made || node.sending > 0) { // what is on its way has to arrive before anything later does
            return false;
        }
        for (int field = 0; field < node.known.length; field++) {
            if (touch.hasWritten(field)
                    && !node.heap
                            .slots()
                            .has(node.known[field], node.object.fields().sharedField(field))) {
                return false;
            }
        }
        return true;
    }

    List<Touch> touches() {
        return touches;
    }

    /** Whether it has entered a monitor before something was read that was read before this is asked. */
    boolean hasEntered() {
        VarHandle.loadLoadFence();
        return turn.entries() != entries;
    }
}
