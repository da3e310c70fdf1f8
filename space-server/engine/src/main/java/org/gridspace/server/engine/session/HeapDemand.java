package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.List;
import org.gridspace.server.engine.heap.Holders;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * What a step that waits brings along.
 *
 * @param holder its process as a holder, 0 for none
 * @param epoch up to which change its process knows the heap
 * @param held the tokens of the monitors that its thread keeps meanwhile
 * @param wanted nodes whose contents are to be in the answer
 * @param watch what news it waits for; null if it wants a monitor
 */
public record HeapDemand(
        long holder,
        long epoch,
        List<Long> held,
        List<HeapStep.Wanted> wanted,
        @Nullable Watch watch) {

    /** That of a step of a session's. */
    public static HeapDemand of(HeapStep step, Session session, List<Long> held, @Nullable Watch watch) {
        return new HeapDemand(holderOf(step, session), step.epoch(), held, step.wanted(), watch);
    }

    /** As which holder a step's process is known; 0 for none. */
    public static long holderOf(HeapStep step, Session session) {
        return step.holder() == 0 || session.scope() == null ? step.holder() : Holders.ofTask(session.number());
    }

    /**
     * What news a step waits for.
     *
     * @param changes whether changes are
     * @param known tokens of monitors that its process knows are wanted
     */
    public record Watch(boolean changes, LongOpenHashSet known) {}
}
