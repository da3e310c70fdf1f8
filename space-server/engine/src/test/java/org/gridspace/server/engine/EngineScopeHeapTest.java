package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.work.ScopedCommandFilter;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which operations on shared objects a task's scoped session may perform. */
class EngineScopeHeapTest extends ScopeScenario {
    private static final HeapId HEAP = new HeapId(1, 2);

    @BeforeEach
    void rise() {
        apply(new ServiceCommand.RaiseLevel(2));
    }

    private static Command.OfSession step(Command.Origin origin, HeapStep.Wait then) {
        return origin.asks(n -> new HeapRequest.Sync(
                n, new HeapStep(HEAP, 1_000_000, 0, List.of(), List.of(), List.of(), List.of(), then, List.of())));
    }

    @Test
    void heap_thatATaskKnows_isUsedAndNeitherMadeNorProlonged() {
        assertRefused(apply(step(inside(), new HeapStep.Nothing())), Refusal.UNKNOWN_HEAP);
        assertOutOfScope(apply(inside().asks(n -> new HeapRequest.FindHeap(n, "scene", HEAP, 1_000))));
        apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", HEAP, 1_000)));
        assertOutOfScope(apply(step(inside(), new HeapStep.End())));
        assertOutOfScope(apply(inside().asks(n -> new HeapRequest.RenewHeap(n, HEAP, HeapRequest.RenewHeap.KEEP))));
        CommandOutcome entered = apply(step(inside(), new HeapStep.Enter(1, 0)));
        assertThat(((CommandOutcome.Synced) entered).news().token()).isPositive();
        assertThat(apply(step(origin(), new HeapStep.Enter(1, 1)))).isEqualTo(new CommandOutcome.Blocked());
        apply(origin().asks(n -> new Request.Abort(n, hold)));
        assertThat(completed).hasSize(1).first().asString().contains("Synced");
    }

    @Test
    void waits_ofATask_areBounded() {
        apply(step(origin(), new HeapStep.Enter(1, 0)));
        for (int i = 0; i < ScopedCommandFilter.MAX_WAITS; i++) {
            assertThat(apply(step(inside(), new HeapStep.Enter(1, 9)))).isEqualTo(new CommandOutcome.Blocked());
        }
        assertRefused(apply(step(inside(), new HeapStep.Enter(1, 9))), Refusal.LIMIT);
        assertThat(apply(step(inside(), new HeapStep.Nothing()))).isInstanceOf(CommandOutcome.Synced.class);
    }

    @Test
    void task_whateverItCallsItself_isOneHolderAsLongAsItsSession() {
        apply(new ServiceCommand.RaiseLevel(3));
        apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", HEAP, 1_000)));
        var holders = engine.state().heaps().get(HEAP).collector().holders();

        for (long name = 1; name <= 3; name++) {
            long holder = name;
            apply(inside().asks(n -> new HeapRequest.Sync(
                    n, Asked.stepOf(step(inside(), new HeapStep.Nothing())).of(holder))));
        }
        assertThat(holders.all()).singleElement().matches(holder -> holder.number() < 0);

        apply(origin().asks(n -> new Request.Abort(n, hold)));
        assertThat(holders.all()).isEmpty();
    }
}
