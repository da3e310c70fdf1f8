package org.gridspace.verify.simulation;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.gridspace.verify.simulation.ConsumerEntries.Archived;

/** The program that sets limits, writes the entries, pauses classes, removes dead entries and reads the results. It never fails. */
final class ConsumerOperator {
    private static final int ARCHIVED_ENTRIES = 1_000;
    private static final long ROUND_MICROS = 2_000_000;
    /** Outlasts every error of a clock. */
    private static final Duration KEY_WINDOW = Duration.ofDays(10_000);

    private final ConsumerSimulation simulation;
    private final SimulationKernel kernel;
    private final ConsumerPlan plan;
    private final SimulatedMachine machine;
    private final RemoteSpace space;
    private final List<Write> writes;

    ConsumerOperator(ConsumerSimulation simulation) {
        this.simulation = simulation;
        this.kernel = simulation.kernel();
        this.plan = simulation.plan();
        this.machine = simulation.newMachine("the operator");
        this.space = simulation.cluster().spaceFor(machine);
        this.writes = plan.jobs().stream().map(this::writeOf).toList();
    }

    /** The key lets the operator repeat a write whose outcome is unknown. */
    private Write writeOf(Job job) {
        Write write = Write.of(ConsumerEntries.of(job)).once("entry " + job.number(), KEY_WINDOW);
        return plan.queueOf(job).groupLimit() == 0 && kernel.percent(5)
                ? write.after(Duration.ofMillis(ConsumerPlan.DELAY_MILLIS))
                : write;
    }

    void start() {
        machine.thread(this::run, "operator").start();
    }

    private void run() {
        var unused = ConsumerProgram.connect(machine, space);
        TypedSpace typed = space.typed();
        prepare(typed);
        long faultMillis = simulation.startPrograms();
        machine.thread(() -> supervise(typed), "supervisor").start();
        int batch = 1 + kernel.below(60);
        for (int from = 0; from < writes.size(); from += batch) {
            List<Write> next = writes.subList(from, Math.min(writes.size(), from + batch));
            retry(() -> typed.writeAll(next));
            machine.sleep(kernel.between(0, 2_000 * faultMillis * next.size() / writes.size()));
        }
        simulation.faults().stop();
        while (!simulation.isDone()) {
            machine.sleep(ROUND_MICROS);
        }
        try (Stream<ConsumerEntries.Result> results = typed.contents(Query.of(ConsumerEntries.Result.class));
                Stream<ConsumerEntries.Report> reports = typed.contents(Query.of(ConsumerEntries.Report.class))) {
            results.forEach(result -> {
                Job job = plan.jobs().get(result.number());
                simulation.requireIntact(job, result, ConsumerEntries.Result.of(job));
                simulation.record(new ConsumerEvent.FoundResult(job));
            });
            reports.forEach(report -> simulation.record(new ConsumerEvent.FoundTime(report.dueMillis())));
        }
        simulation.finish();
    }

    /** Sets the limits. Some seeds also get a class with a backlog and an idle consumer, which no other command may search. */
    private void prepare(TypedSpace typed) {
        for (int i = 0; i < plan.queues().size(); i++) {
            ConsumerPlan.Queue queue = plan.queues().get(i);
            if (queue.claims() > 0) {
                typed.limit(ConsumerEntries.QUEUES.get(i), queue.claims(), Duration.ofMillis(queue.periodMillis()));
            }
        }
        if (kernel.percent(40)) {
            typed.writeAll(Collections.nCopies(ARCHIVED_ENTRIES, new Archived("done")), TypedSpace.FOREVER);
            Query<Archived> open = Query.of(Archived.class).where("state").isNot("done");
            typed.consume(open, ConsumeOptions.builder().threads(2).build(), entry -> List.of());
        }
    }

    private void supervise(TypedSpace typed) {
        int pausePercent = kernel.randomShare(40, 20);
        while (true) {
            for (Class<?> type : ConsumerEntries.QUEUES) {
                retry(() -> typed.removeDead(Query.of(type)));
                if (simulation.hasFaults() && kernel.percent(pausePercent)) {
                    retry(() -> typed.pause(type));
                    machine.sleep(kernel.between(1_000, 5 * ROUND_MICROS));
                    retry(() -> typed.resume(type));
                }
            }
            machine.sleep(ROUND_MICROS);
        }
    }

    private void retry(Runnable call) {
        ConsumerProgram.retrying(machine, () -> {
            call.run();
            return true;
        });
    }
}
