package org.gridspace.local.memorymodel.program;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A thread to which the generator is still adding steps. */
final class DraftThread {
    final int id;
    final Start start;
    final @Nullable DraftThread parent;
    final List<Step> steps = new ArrayList<>();
    /** The numbers of all accesses that happen before this thread's next step. */
    final BitSet known = new BitSet();

    private int checkpoints;

    DraftThread(int id, Start start, @Nullable DraftThread parent) {
        this.id = id;
        this.start = start;
        this.parent = parent;
    }

    Place place() {
        return switch (start) {
            case MAIN -> Place.MASTER;
            case THREAD -> parent.place();
            case TASK, SUBTASK -> Place.TASK;
            case PROGRAM -> Place.OTHER_MASTER;
        };
    }

    boolean needsSlot() {
        return start == Start.TASK || start == Start.SUBTASK;
    }

    boolean descendsFrom(DraftThread other) {
        return parent != null && (parent == other || parent.descendsFrom(other));
    }

    /** Adds a checkpoint, and returns its number. */
    int checkpoint() {
        steps.add(new Step.Checkpoint(++checkpoints));
        return checkpoints;
    }
}
