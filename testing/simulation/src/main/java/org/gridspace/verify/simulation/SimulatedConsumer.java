package org.gridspace.verify.simulation;

import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.claim.ClaimWorkload;
import org.gridspace.verify.claim.QueueWorkload;
import org.gridspace.verify.claim.WorkloadClient;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/** Runs the workloads with claims in a simulated client. Some claims stay open until the client exits or is killed. */
record SimulatedConsumer(SimulatedClient client, SimulationContext context) implements WorkloadClient {
    private static final long HANDLER_MICROS = 10_000;
    private static final int UNDECIDED_PERCENT = 8;

    static ClaimWorkload workload(SimulatedClient client, SimulationContext context) {
        var random = new SplittableRandom(context.kernel().bits());
        return new ClaimWorkload(client.space().typed(), new SimulatedConsumer(client, context), 0, random);
    }

    static QueueWorkload queues(SimulatedClient client, SimulationContext context) {
        var random = new SplittableRandom(context.kernel().bits());
        return new QueueWorkload(
                client.space().typed(), new SimulatedConsumer(client, context), 0, random, FeatureLevel.NEWEST);
    }

    @Override
    public OperationResult execute(RecordedRequest step, Callable<OperationResult> call) {
        return client.execute(step, call);
    }

    @Override
    public long newNumber() {
        return context.counters().nextItem();
    }

    @Override
    public boolean writesTexts() {
        return context.profile().hasLargeValues();
    }

    @Override
    public boolean handle() {
        client.machine().sleep(context.kernel().around(HANDLER_MICROS));
        return !context.kernel().percent(UNDECIDED_PERCENT);
    }
}
