package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.verify.history.HistoryNote;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.junit.jupiter.api.Test;

class OutageInjectorTest {
    private static final long LEASE_MILLIS = 10_000;

    /** Otherwise a client would count as having reached the space although it had no time to do so. */
    @Test
    void outagesDueAtOnce_onlyOneBegins() {
        var simulation = new Simulation(1, SimulationSettings.DEFAULT, DefectInjectionHooks.NONE);
        SimulationKernel kernel = simulation.kernel();
        var consensus = new SimulatedConsensus(kernel, simulation.recorder(), DefectInjectionHooks.NONE);
        var cluster = new SimulatedCluster(kernel, simulation.recorder(), consensus, EngineLimits.DEFAULT, 0);
        OutageInjector outage = new FaultInjector(simulation, cluster, false, LEASE_MILLIS).outage();
        var client = new SimulatedClient(simulation, 1, 1);
        for (long item = 1; item <= 2; item++) {
            outage.arm();
            outage.answered(
                    client,
                    0,
                    new RecordedRequest.Match(true, false, List.of(0), 1, 0, 0),
                    new OperationResult.Found(List.of(item)));
        }
        kernel.runUntil(() -> kernel.nowMillis() >= LEASE_MILLIS);
        assertThat(simulation.recorder().history().notes())
                .extracting(HistoryNote::text)
                .filteredOn(text -> text.startsWith("all replicas go down"))
                .hasSize(1);
    }
}
