package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.history.HistoryRecorder;
import org.gridspace.verify.simulation.ConsumerEntries.Report;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates a new consumer that is far from its space, and whose handlers are quick at first and then hang. */
class DistantConsumerTest {
    private static final int ENTRIES = 800;
    private static final int QUICK_ENTRIES = 500;
    private static final int SLOTS = 2;
    private static final Query<Report> ALL = Query.of(Report.class);

    private SimulationKernel kernel;
    private SimulatedCluster cluster;
    private int started;
    private int others;

    /** Runs a program until the given code returns. Its consumers go on. */
    private void run(SimulatedMachine machine, Consumer<TypedSpace> program) {
        RemoteSpace space = cluster.spaceFor(machine);
        boolean[] isDone = {false};
        machine.thread(
                        () -> {
                            ConsumerProgram.connect(machine, space);
                            program.accept(space.typed());
                            isDone[0] = true;
                        },
                        "main")
                .start();
        kernel.runUntil(() -> isDone[0]);
    }

    private SimulatedMachine machine() {
        return new SimulatedMachine(
                kernel, cluster, new ClientConfig(30_000, 10_000, 400, 20), DefectInjectionHooks.NONE);
    }

    private void consume(boolean isPool, long tripMillis) {
        SimulatedMachine machine = machine();
        ConsumeOptions options = ConsumeOptions.builder().threads(SLOTS).build();
        run(machine, typed -> {
            typed.count(ALL); // finds the leader
            machine.link().setRoundTrip(tripMillis);
            if (isPool) {
                var pool = new SimulatedPool<Report>(machine, SLOTS, entry -> handle(machine));
                pool.setTransit(4 * tripMillis);
                SpaceClients.consume(typed, ALL, options, pool, new ArrayList<>());
            } else {
                typed.consume(ALL, options, entry -> handle(machine));
            }
        });
    }

    private Collection<?> handle(SimulatedMachine machine) {
        machine.sleep(++started > QUICK_ENTRIES ? 600_000_000 : 1_000);
        return List.of();
    }

    /** Without a window, 500 entries would take 250 round trips on threads, and five times as many in a pool. */
    @ParameterizedTest
    @CsvSource({
        "false, 100, 8000, 1000",
        "true, 100, 10000, 3000",
        "true, 2, 3000, 1000",
        "false, 200, 15000, 2000",
        "false, 400, 30000, 3500"
    })
    void window_growsWithTheRoundTrip_andReturnsItsEntriesWhenTheHandlersHang(
            boolean isPool, long tripMillis, long quickMillis, long returnMillis) {
        kernel = new SimulationKernel(1); // belongs to the thread that creates it
        var recorder = new HistoryRecorder(kernel::nowMillis);
        var consensus = new SimulatedConsensus(kernel, recorder, DefectInjectionHooks.NONE);
        cluster = new SimulatedCluster(kernel, recorder, consensus, EngineLimits.DEFAULT, 3);
        try {
            simulate(isPool, tripMillis, quickMillis, returnMillis);
        } finally {
            cluster.end();
        }
    }

    private void simulate(boolean isPool, long tripMillis, long quickMillis, long returnMillis) {
        cluster.start();
        cluster.hosts().get(0).log().replica().raiseLevel(FeatureLevel.NEWEST);
        kernel.inMillis(100, () -> {});
        kernel.runUntil(() -> kernel.nowMillis() >= 100);
        run(machine(), typed -> typed.writeAll(Collections.nCopies(ENTRIES, new Report(0)), TypedSpace.FOREVER));

        consume(isPool, tripMillis);
        long quickUntil = kernel.nowMillis() + quickMillis;
        kernel.runUntil(() -> started > QUICK_ENTRIES || kernel.nowMillis() > quickUntil);
        assertThat(started).as("entries within %d ms", quickMillis).isGreaterThan(QUICK_ENTRIES);

        long returnedBy = kernel.nowMillis() + returnMillis;
        int unstarted = ENTRIES - QUICK_ENTRIES - SLOTS;
        run(
                machine(),
                typed -> typed.consume(
                        ALL, ConsumeOptions.builder().threads(SLOTS).build(), entry -> {
                            others++;
                            return List.of();
                        }));
        kernel.runUntil(() -> others == unstarted || kernel.nowMillis() > returnedBy);
        assertThat(others).as("entries that another consumer gets").isEqualTo(unstarted);
    }
}
