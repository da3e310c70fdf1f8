package org.gridspace.server.access;

import java.util.List;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.jspecify.annotations.Nullable;

/**
 * A step on shared objects that needs no right, because it only returns monitors or repeats a step that was already applied. The
 * engine answers every step with the current content of objects, which is withheld. Immutable.
 */
public final class StepWithoutData {
    private final HeapRequest.Sync request;
    private final boolean onlyReturns;

    private StepWithoutData(HeapRequest.Sync request, boolean onlyReturns) {
        this.request = request;
        this.onlyReturns = onlyReturns;
    }

    /** Returns null if the step needs rights. The engine refuses to release a monitor that the session does not hold. */
    static @Nullable StepWithoutData of(HeapRequest.Sync sync, SessionView session) {
        HeapStep step = sync.step();
        boolean onlyReturns = !step.releases().isEmpty()
                && !step.hasEffect()
                && step.then() instanceof HeapStep.Nothing
                && step.wanted().isEmpty()
                && step.holder() != 0; // 0 would disable the garbage collection of the heap
        if (onlyReturns && !session.isBlocked(sync.sequence())) {
            return new StepWithoutData(new HeapRequest.Sync(sync.sequence(), withoutLease(step)), true);
        }
        return session.isDone(sync.sequence()) ? new StepWithoutData(sync, false) : null;
    }

    private static HeapStep withoutLease(HeapStep step) {
        return new HeapStep(
                step.heap(),
                0,
                step.epoch(),
                step.held(),
                List.of(),
                List.of(),
                step.releases(),
                step.then(),
                List.of(),
                step.holder());
    }

    /** Returns the request to execute. */
    public HeapRequest.Sync request() {
        return request;
    }

    /**
     * Removes the data from the request's outcome. After a return, the process stays at its epoch. After any other step, it may
     * rely on being up to date, so it must treat all its copies as stale.
     */
    public CommandOutcome filter(CommandOutcome outcome) {
        if (!(outcome instanceof CommandOutcome.Synced synced)) {
            return outcome;
        }
        HeapNews news = synced.news();
        long epoch = onlyReturns ? request.step().epoch() : news.epoch();
        return new CommandOutcome.Synced(
                new HeapNews(news.token(), news.signalled(), epoch, !onlyReturns, List.of(), List.of()));
    }
}
