package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.wire.HeapRequest;
import org.junit.jupiter.api.Test;

/** Tests named heaps that are kept until they are removed. */
class EngineKeptHeapTest extends HeapScenario {
    private static final long KEEP = HeapRequest.RenewHeap.KEEP;
    private static final long REMOVE = HeapRequest.RenewHeap.REMOVE;
    private static final long YEAR = Duration.ofDays(365).toMillis();

    @Override
    int level() {
        return HeapRequest.RenewHeap.SINCE;
    }

    private HeapId named(int number) {
        var id = new HeapId(1, number);
        apply(origin().asks(n -> new HeapRequest.FindHeap(n, "name " + number, id, LEASE)));
        return id;
    }

    private Command renew(HeapId id, long leaseMillis) {
        return origin().asks(n -> new HeapRequest.RenewHeap(n, id, leaseMillis));
    }

    @Test
    void keep_thenUseSnapshotRestoreAndAYear_hasOnlyThatHeap() throws IOException {
        HeapId kept = named(1);
        assertThat(apply(renew(named(2), LEASE))).isEqualTo(new CommandOutcome.Granted(now + LEASE));
        apply(renew(kept, KEEP));
        news(step(session).in(kept, LEASE).object(1, "a.Point", slot(0, "x")).then(NOTHING));
        assertThat(apply(renew(kept, LEASE))).isEqualTo(new CommandOutcome.Granted(SpaceTime.NEVER));
        var image = new ByteArrayOutputStream();
        engine.image().writeTo(image);

        SpaceEngine restored = SpaceEngine.restore(
                new ByteArrayInputStream(image.toByteArray()), 1, EngineLimits.DEFAULT, Polling.DEFAULT);
        RestoredEngineCleaner.dropClientState(restored);
        restored.apply(new ServiceCommand.Tick(), now + YEAR, (request, outcome) -> {});

        assertThat(restored.state().heaps().all()).singleElement().satisfies(heap -> {
            assertThat(heap.id()).isEqualTo(kept);
            assertThat(heap.nodes().size()).isOne();
        });
    }

    @Test
    void remove_ofAKeptHeap_freesItsNameAndFailsItsWaits() {
        HeapId id = named(1);
        apply(renew(id, KEEP));
        news(step(session).in(id, 0).then(enter(1)));
        long waiting = blocked(step(b).in(id, 0).then(enter(1)));

        apply(renew(id, REMOVE));

        assertThat(later.get(waiting)).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(engine.state().heaps().named("name 1")).isNull();
        refused(renew(id, KEEP), Refusal.UNKNOWN_HEAP);
    }

    @Test
    void renew_ofAJobsHeap_isRefused() {
        refused(renew(HEAP, KEEP), Refusal.UNKNOWN_HEAP);
        refused(renew(HEAP, REMOVE), Refusal.UNKNOWN_HEAP);
    }

    @Test
    void keep_ofMoreThanHalfOfAllNames_isRefusedUntilOneIsRemoved() {
        for (int i = 1; i <= 5_000; i++) {
            apply(renew(named(i), KEEP));
        }
        HeapId next = named(5_001);

        refused(renew(next, KEEP), Refusal.LIMIT);
        assertThat(apply(renew(named(1), KEEP))).isEqualTo(new CommandOutcome.Granted(SpaceTime.NEVER));
        apply(renew(named(1), REMOVE));
        assertThat(apply(renew(next, KEEP))).isEqualTo(new CommandOutcome.Granted(SpaceTime.NEVER));
    }

    private HeapId filled(String name, int number) {
        var id = new HeapId(2, number);
        apply(origin().asks(n -> new HeapRequest.FindHeap(n, name, id, LEASE)));
        news(step(session).in(id, LEASE).object(1, "Cell", slot(0, "x")).then(NOTHING));
        return id;
    }

    @Test
    void lease_ofAFilledMap_endsItOnlyBelowLevel9() throws IOException {
        filled("map:old", 1);
        now += 2 * LEASE;
        apply(new ServiceCommand.Tick());
        assertThat(engine.state().heaps().all()).isEmpty();

        apply(new ServiceCommand.RaiseLevel(FeatureLevel.LASTING_CONTENTS));
        session = open(9, LEASE);
        HeapId id = filled("map:new", 2);
        now += 2 * LEASE;
        apply(new ServiceCommand.Tick());
        var image = new ByteArrayOutputStream();
        engine.image().writeTo(image);
        SpaceEngine restored = SpaceEngine.restore(
                new ByteArrayInputStream(image.toByteArray()), 1, EngineLimits.DEFAULT, Polling.DEFAULT);
        restored.apply(new ServiceCommand.Tick(), now + YEAR, (request, outcome) -> {});

        assertThat(restored.state().heaps().all()).singleElement().satisfies(heap -> {
            assertThat(heap.id()).isEqualTo(id);
            assertThat(heap.isLeaseSuspended()).isTrue();
        });
    }

    @Test
    void find_ofMoreMapsThanCanLast_isRefusedUntilOneIsRemoved() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.LASTING_CONTENTS));
        for (int i = 1; i <= 5_000; i++) {
            filled("map:" + i, i);
        }

        refused(origin().asks(n -> new HeapRequest.FindHeap(n, "queue:q", new HeapId(3, 1), LEASE)), Refusal.LIMIT);
        filled("semaphore:s", 5_001);
        apply(renew(new HeapId(2, 1), REMOVE));
        filled("queue:q", 5_002);
        assertThat(engine.state().heaps().named("queue:q")).isNotNull();
    }
}
