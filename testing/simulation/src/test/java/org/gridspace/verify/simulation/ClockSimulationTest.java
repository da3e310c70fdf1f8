package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.verify.simulation.ClockSimulation.HOUR;
import static org.gridspace.verify.simulation.ClockSimulation.MINUTE;
import static org.gridspace.verify.simulation.ClockSimulation.YEAR;

import org.gridspace.testkit.RandomizedTestRuns;
import org.gridspace.verify.simulation.ClockSimulation.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each step of a {@link ClockSimulation} fails if something ends early or late by the true time. */
class ClockSimulationTest {
    private static ClockSimulation withHosts(long seed, int hosts) {
        return hosts == 1 ? new ClockSimulation(seed, 0) : new ClockSimulation(seed, 0, HOUR, -HOUR);
    }

    private static void writeEachKind(ClockSimulation space, long millis) {
        for (Kind kind : Kind.values()) {
            space.write(kind, millis);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "3, 1", "3, 2"})
    void sleepAndRestart_endNothingEarly_andWhatFellDueComesOnWaking(int hosts, int nextLeader) {
        ClockSimulation space = withHosts(1, hosts);
        writeEachKind(space, 30 * MINUTE);
        writeEachKind(space, 8 * HOUR + 20 * MINUTE);

        space.sleep(8 * HOUR, true);
        assertThat(space.waiting()).isEqualTo(4);
        writeEachKind(space, 10 * MINUTE);
        space.restartAll(10_000, nextLeader);
        assertThat(space.waiting()).isEqualTo(7);

        space.run(40 * MINUTE);
        assertThat(space.waiting()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void wallClockAYearAheadForTenSeconds_endsNothing(int hosts) {
        ClockSimulation space = withHosts(2, hosts);
        writeEachKind(space, 10 * MINUTE);

        space.misleadClocks(YEAR, () -> {});
        space.restartAll(1_000, 0);
        space.misleadClocks(YEAR, hosts == 1 ? () -> space.restartAll(1_000, 0) : () -> space.restart(0));
        space.run(2 * MINUTE);

        assertThat(space.waiting()).isEqualTo(3);
        space.run(10 * MINUTE);
        assertThat(space.waiting()).isZero();
    }

    @Test
    void wallClockSetAhead_bringsOnlyTimesOfDayForward() {
        ClockSimulation space = withHosts(3, 1);
        writeEachKind(space, 30 * MINUTE);

        space.stepClocks(HOUR);

        assertThat(space.waiting()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void wallClockAYearBehind_thatIsCorrectedWhileTheHostsAreDown_endsNothing(int hosts) {
        ClockSimulation space = withHosts(4, hosts);
        writeEachKind(space, 30 * MINUTE);

        space.stepClocks(-YEAR);
        space.correctClocksWhileDown();

        assertThat(space.waiting()).isEqualTo(3);
        space.run(30 * MINUTE);
        assertThat(space.waiting()).isZero();
    }

    @Test
    void randomEvents_endNothingEarlyOrLate() {
        for (int seed = 1; seed <= Integer.getInteger("seeds", RandomizedTestRuns.runs(300)); seed++) {
            int hosts = seed % 2 == 0 ? 1 : 3;
            ClockSimulation space = withHosts(seed, hosts);
            for (int step = 0; step < 40; step++) {
                randomEvent(space, hosts);
            }
            space.restartAll(YEAR, 0);
            assertThat(space.waiting()).as("seed %d", seed).isZero();
        }
    }

    private static void randomEvent(ClockSimulation space, int hosts) {
        SimulationKernel random = space.random();
        long millis = random.between(2_000, random.percent(50) ? 5 * MINUTE : 8 * HOUR);
        long signed = random.percent(50) ? millis : -millis;
        Runnable restart = () -> {
            if (hosts == 1) {
                space.restartAll(1_000, 0);
            } else {
                space.restart(random.below(hosts));
            }
        };
        switch (random.below(12)) {
            case 0 -> space.pause(millis);
            case 1 -> space.sleep(millis, true);
            case 2 -> space.sleep(millis, false);
            case 3 -> space.misleadClocks(random.percent(50) ? signed : YEAR, random.percent(50) ? restart : () -> {});
            case 4 -> space.stepClocks(signed);
            case 5 -> space.restartAll(millis, random.below(hosts));
            case 6 -> restart.run();
            case 7 -> space.snapshot(random.below(hosts));
            case 8 -> space.run(random.between(1, 5 * MINUTE));
            default -> space.write(Kind.values()[random.below(Kind.values().length)], millis);
        }
    }
}
