package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.List;
import org.gridspace.server.engine.heap.ReferenceHolderTable;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that the engine keeps while a request to a shared heap (a heap step) is blocked, so that it can reply
 * later.
 *
 * @param holder the ID under which the garbage collector tracks the requesting process, or 0 if it is not tracked
 * @param epoch the last change of the heap that the process knows
 * @param held the fencing tokens of the monitors that the thread keeps while it waits
 * @param wanted the nodes whose contents the reply must include
 * @param watch the updates that the step waits for, or null if it waits for a monitor
 */
public record HeapWaitParameters(
        long holder,
        long epoch,
        List<Long> held,
        List<HeapStep.Wanted> wanted,
        @Nullable Watch watch) {

    /** Creates the parameters for a step of the given session. */
    public static HeapWaitParameters of(HeapStep step, SessionState session, List<Long> held, @Nullable Watch watch) {
        return new HeapWaitParameters(holderOf(step, session), step.epoch(), held, step.wanted(), watch);
    }

    /**
     * Returns the ID under which the garbage collector tracks the process that sent the step, or 0 if it is not
     * tracked.
     */
    public static long holderOf(HeapStep step, SessionState session) {
        return step.holder() == 0 || session.scope() == null
                ? step.holder()
                : ReferenceHolderTable.ofTask(session.number());
    }

    /**
     * The heap updates that a blocked step waits for.
     *
     * @param changes whether a change to the heap ends the wait
     * @param known the fencing tokens of the monitors that the process already knows others are waiting for
     */
    public record Watch(boolean changes, LongOpenHashSet known) {}
}
