package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.wire.ClaimRequest;
import org.junit.jupiter.api.Test;

/** Tests what the state of the clock does to entries. {@code ClockSimulationTest} tests how a host arrives at that state. */
class EngineClockTest extends EngineScenario {
    private CommandOutcome writeDelayed(String name, long delayMillis, long timeMillis) {
        var entry = new ConditionalEntry(entry(FOREVER, base, name, "b"), delayMillis, timeMillis, List.of(), null);
        return apply(origin().asks(n -> new ClaimRequest.WriteIf(n, 0, List.of(entry))));
    }

    private void setClock(long pausedMillis, long steppedMillis) {
        long ahead = pausedMillis + steppedMillis;
        apply(new ServiceCommand.SetClock(new ClockState(pausedMillis, steppedMillis, ahead, ahead)));
    }

    @Test
    void pause_bringsDueTimesForward_andEndsNoLease() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CLOCK));
        write(500, base, "leased", "b");
        writeDelayed("soon", 2_000, 0);
        writeDelayed("later", 5_000, 0);
        writeDelayed("never", FOREVER, 0);

        setClock(3_000, 0);
        writeDelayed("afterwards", 2_500, 0);

        assertThat(take(base, "leased", null)).isEqualTo("leased,b");
        assertThat(take(base, null, null)).isEqualTo("soon,b");
        assertThat(engine.nextDeadlineMillis()).isEqualTo(now + 2_000);
        now += 2_499;
        assertThat(take(base, null, null)).isEqualTo("later,b");
        assertThat(take(base, null, null)).isEqualTo("nothing");
        now += 1;
        assertThat(take(base, null, null)).isEqualTo("afterwards,b");
    }

    @Test
    void step_bringsOnlyTimesOfDayForward_alsoAfterAnEdit() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CLOCK));
        writeDelayed("delay", 2_000, 0);
        long id = ((CommandOutcome.Committed) writeDelayed("time", 2_000, now + 2_000)).entryIds()[0];
        writeDelayed("written after the step", 2_000, now + 5_000);
        apply(origin().asks(n -> new ClaimRequest.Replace(n, id, pack("edited", "b"))));

        setClock(0, 3_000);

        assertThat(take(base, null, null)).isEqualTo("edited,b");
        assertThat(take(base, null, null)).isEqualTo("nothing");
        assertThat(engine.nextDeadlineMillis()).isEqualTo(now + 2_000);
    }

    @Test
    void leasesEndingBy_countsTheEntriesThatExpireByThen() {
        write(500, base, "soon", "b");
        write(5_000, base, "later", "b");
        write(base, "never", "b");

        assertThat(engine.leasesEndingBy(now + 499)).isZero();
        assertThat(engine.leasesEndingBy(now + 500)).isOne();
        assertThat(engine.leasesEndingBy(now + 5_000)).isEqualTo(2);
    }

    @Test
    void pause_refillsARateLimit() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CLOCK));
        apply(origin().asks(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.LIMIT, 1, 5_000)));
        engine.state().store().throttles().spend(engine.state().types().node(base), now);
        assertThat(engine.nextDeadlineMillis()).isEqualTo(now + 5_000);

        setClock(3_000, 0);

        assertThat(engine.nextDeadlineMillis()).isEqualTo(now + 2_000);
    }

    @Test
    void snapshot_keepsTheClockAndTheTimesOfDay() throws Exception {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CLOCK));
        writeDelayed("never", FOREVER, 0);
        setClock(700, 100);
        writeDelayed("time", 2_000, now + 2_800);

        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);
        assertThat(restored.clock()).isEqualTo(engine.clock());
        assertThat(restored.nextDeadlineMillis()).isEqualTo(now + 2_000);
        setClock(700, 1_600);
        restored.apply(new ServiceCommand.SetClock(engine.clock()), now, (request, outcome) -> {});

        assertThat(restored.nextDeadlineMillis()).isEqualTo(now + 500);
        assertThat(Images.of(restored)).isEqualTo(Images.of(engine));
    }

    @Test
    void clockAndTimeOfDay_belowTheirLevel_changeNothing() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CLOCK - 1));
        writeDelayed("delay", 2_000, 0);

        setClock(3_000, 0);

        assertThat(writeDelayed("time", 2_000, now + 2_000)).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(engine.clock()).isEqualTo(ClockState.INITIAL);
        assertThat(engine.nextDeadlineMillis()).isEqualTo(now + 2_000);
    }
}
