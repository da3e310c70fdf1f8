package org.gridspace.verify;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.gridspace.common.DaemonThreads;
import org.gridspace.verify.check.CheckResult;
import org.gridspace.verify.check.ConsumerChecker;
import org.gridspace.verify.check.HistoryChecker;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.simulation.ConsumerSimulation;
import org.gridspace.verify.simulation.DefectInjectionHooks;
import org.gridspace.verify.simulation.Simulation;
import org.gridspace.verify.simulation.SimulationSettings;

/** Runs a simulation for each random seed and checks the recorded history of client operations. Immutable. */
public final class SimulationVerifier {
    private static final int PARALLELISM = 2 + 2 * Runtime.getRuntime().availableProcessors();

    private final SimulationSettings settings;
    private final DefectInjectionHooks hooks;

    /** Creates a verifier for the unmodified product, with simulations of the given size. */
    public SimulationVerifier(SimulationSettings settings) {
        this(settings, DefectInjectionHooks.NONE);
    }

    /** Creates a verifier that injects the given defects into the log, the replicas or the clients. */
    public SimulationVerifier(SimulationSettings settings, DefectInjectionHooks hooks) {
        this.settings = settings;
        this.hooks = hooks;
    }

    /** Simulates and checks one seed. A seed produces the same history in every run and on every machine. */
    public SeedReport run(long seed) {
        if (settings.hasConsumers()) {
            return runConsumers(seed);
        }
        Simulation.Outcome outcome = Simulation.run(seed, settings, hooks);
        RuntimeException failure = outcome.failure();
        if (failure != null) {
            return new SeedReport(seed, settings, outcome.history(), violationsOf(failure), 0);
        }
        CheckResult verdict = new HistoryChecker().check(outcome.history());
        return new SeedReport(seed, settings, outcome.history(), verdict.violations(), verdict.undecided());
    }

    private SeedReport runConsumers(long seed) {
        ConsumerSimulation.Outcome outcome = ConsumerSimulation.run(seed, settings, hooks);
        RuntimeException failure = outcome.failure();
        List<Violation> violations =
                failure == null ? ConsumerChecker.check(outcome.plan(), outcome.events()) : violationsOf(failure);
        return new SeedReport(seed, settings, outcome.history(), violations, 0);
    }

    /**
     * Simulates and checks consecutive seeds, starting at {@code from}. Several seeds run in parallel, because a
     * simulation runs only one thread at a time and leaves cores idle while it switches threads.
     *
     * @param isWanted tests whether the given seed should still be run
     * @param onReport receives the reports in seed order, in the calling thread, and returns whether to continue
     */
    public void run(long from, LongPredicate isWanted, Predicate<SeedReport> onReport) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM, DaemonThreads.named("gridspace-verify"));
        try {
            Deque<Future<SeedReport>> running = new ArrayDeque<>();
            long next = from;
            do {
                while (running.size() < PARALLELISM && isWanted.test(next)) {
                    long seed = next++;
                    running.add(threads.submit(() -> run(seed)));
                }
            } while (!running.isEmpty() && onReport.test(running.remove().get()));
        } catch (ExecutionException e) {
            throw new IllegalStateException("the simulation of a seed failed with an unexpected error", e.getCause());
        } finally {
            threads.shutdown();
        }
    }

    /**
     * Reruns a failed seed with increasing numbers of steps and returns the first report that also fails. Returns the
     * given report if it has no violation or if no shorter run fails.
     */
    public SeedReport shrink(SeedReport report) {
        int steps = 1;
        while (!report.passed() && steps < settings.steps()) {
            var fewer = new SimulationSettings(steps, settings.clients(), settings.replicas(), settings.hasConsumers());
            SeedReport shorter = new SimulationVerifier(fewer, hooks).run(report.seed());
            if (!shorter.passed()) {
                return shorter;
            }
            steps += 1 + steps / 8;
        }
        return report;
    }

    private static List<Violation> violationsOf(RuntimeException failure) {
        StackTraceElement[] where = failure.getStackTrace();
        String reason = failure + (where.length == 0 ? "" : " at " + where[0]);
        return List.of(new Violation(Violation.Kind.FAILURE, reason, List.of()));
    }
}
