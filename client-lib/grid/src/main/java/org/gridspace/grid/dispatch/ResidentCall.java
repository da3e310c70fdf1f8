package org.gridspace.grid.dispatch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.code.CountedBlob;
import org.gridspace.code.ResidentCode.Replay;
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
    private final Replay replay;
    private final int number;
    private final @Nullable Packed packed;
    private final @Nullable GridFile state;
    /** The large values that this call keeps. */
    private final List<CountedBlob> blobs;

    /** Null once the program has the outcome, so that the history does not keep results. */
    private @Nullable DispatchedTask task;

    /**
     * A serialized task.
     *
     * @param blobs its large values
     * @param storedBytes the size of those that it is the first to keep
     * @param release frees the large values
     */
    @SuppressWarnings("ArrayRecordComponent") // instances are never compared
    public record Packed(byte[] bytes, List<CountedBlob> blobs, long storedBytes, Runnable release) {}

    /** Creates a call of the program. */
    public ResidentCall(Kind kind, DispatchedTask task, Packed packed, Replay replay) {
        this.kind = kind;
        this.task = task;
        this.number = task.number();
        this.packed = packed;
        this.replay = replay;
        this.state = null;
        this.blobs = packed.blobs;
    }

    /**
     * Creates a request of the master, which is serialized each time it is sent.
     *
     * @param number the number of the factory's task
     */
    ResidentCall(Kind kind, int number) {
        this(kind, number, null, List.of());
    }

    private ResidentCall(Kind kind, int number, @Nullable GridFile state, List<CountedBlob> blobs) {
        this.kind = kind;
        this.number = number;
        this.state = state;
        this.blobs = blobs;
        this.packed = null;
        this.replay = Replay.ALWAYS;
    }

    /**
     * Returns the request to restore a state, which takes over the broadcast values whose suppliers are in that state.
     *
     * @param inputs the names of those values
     * @param history the calls that have made the state
     */
    static ResidentCall restoring(int number, GridFile state, String[] inputs, List<ResidentCall> history) {
        Set<String> missing = new HashSet<>(Arrays.asList(inputs));
        List<CountedBlob> kept = new ArrayList<>();
        for (ResidentCall call : history) {
            for (CountedBlob blob : call.blobs) {
                if (blob.stored().anyMatch(part -> missing.remove(part.name())) && blob.tryRetain()) {
                    kept.add(blob);
                }
            }
        }
        return new ResidentCall(Kind.RESTORE, number, state, kept);
    }

    int number() {
        return number;
    }

    /** Returns null for a request of the master. */
    @Nullable
    Packed packed() {
        return packed;
    }

    /** Returns the state that this request restores, or null. */
    @Nullable
    GridFile state() {
        return state;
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
    public boolean isRepeatable(boolean isConfined) {
        return replay == Replay.ALWAYS || replay == Replay.IF_CONFINED && isConfined;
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
            blobs.forEach(CountedBlob::release);
        }
    }
}
