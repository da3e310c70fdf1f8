package org.gridspace.grid.dispatch;

import java.util.List;
import org.gridspace.failure.GridException;
import org.gridspace.grid.resident.ResidentState;
import org.gridspace.task.GridFile;
import org.gridspace.travel.ResidentStep.Kind;
import org.jspecify.annotations.Nullable;

/** A factory or a call of a resident, or a request that the master makes of it. Confined to the thread of its dispatch. */
public final class ResidentCall implements ResidentState.Call {
    /** The estimated size of the objects around a call's serialized task. */
    private static final int OVERHEAD_BYTES = 512;

    private final Kind kind;
    private final boolean isRepeatable;
    private final int number;
    private final @Nullable Packed packed;
    private final @Nullable GridFile state;

    /** Null once the program has the outcome, so that the history does not keep results. */
    private @Nullable DispatchedTask task;

    /**
     * A serialized task.
     *
     * @param storedBytes the size of the large values that it is the first to keep
     * @param release frees those values
     */
    @SuppressWarnings("ArrayRecordComponent") // instances are never compared
    public record Packed(byte[] bytes, long storedBytes, Runnable release) {}

    /** Creates a call of the program. */
    public ResidentCall(Kind kind, DispatchedTask task, Packed packed, boolean isRepeatable) {
        this.kind = kind;
        this.task = task;
        this.number = task.number();
        this.packed = packed;
        this.isRepeatable = isRepeatable;
        this.state = null;
    }

    /**
     * Creates a request of the master, which is serialized each time it is sent.
     *
     * @param number the number of the factory's task
     * @param state the saved state to restore, or null
     */
    ResidentCall(Kind kind, int number, @Nullable GridFile state) {
        this.kind = kind;
        this.number = number;
        this.state = state;
        this.packed = null;
        this.isRepeatable = true;
    }

    int number() {
        return number;
    }

    /** Returns null for a request of the master. */
    @Nullable
    Packed packed() {
        return packed;
    }

    /** Returns the object to serialize for a request of the master. */
    Object request() {
        return state == null ? kind.name() : state;
    }

    /** Returns the task whose future is still to get the outcome, or null. */
    @Nullable
    DispatchedTask task() {
        return task;
    }

    /** Gives the program the outcome, unless it has one. */
    void deliver(ResultVote outcome) {
        if (task != null) {
            task.end(List.of(outcome));
            task = null;
        }
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public long bytes() {
        return packed == null ? 0 : OVERHEAD_BYTES + packed.bytes.length + packed.storedBytes;
    }

    @Override
    public boolean isRepeatable() {
        return isRepeatable;
    }

    @Override
    public boolean isCancelled() {
        return task != null && task.isCancelled();
    }

    @Override
    public boolean isAbandoned() {
        return task != null && task.isDone();
    }

    @Override
    public void fail(GridException why) {
        if (task != null) {
            task.fail(why);
        }
    }

    @Override
    public void release() {
        if (packed != null) {
            packed.release.run();
        } else if (state != null) {
            state.release();
        }
    }
}
