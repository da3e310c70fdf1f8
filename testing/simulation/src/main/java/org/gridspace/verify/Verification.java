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
import org.gridspace.verify.check.Checker;
import org.gridspace.verify.check.Verdict;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.simulation.Conduct;
import org.gridspace.verify.simulation.Settings;
import org.gridspace.verify.simulation.Simulation;

/** Lives through seeds and judges them. Immutable. */
public final class Verification {
    private static final int AT_ONCE = 2 + 2 * Runtime.getRuntime().availableProcessors();

    private final Settings settings;
    private final Conduct conduct;

    /** Of the product as it is, at this size. */
    public Verification(Settings settings) {
        this(settings, Conduct.HONEST);
    }

    /** Of a log and replicas that behave like that. */
    public Verification(Settings settings, Conduct conduct) {
        this.settings = settings;
        this.conduct = conduct;
    }

    /** One seed. The same one has the same history, whenever and wherever. */
    public SeedReport run(long seed) {
        Simulation.Outcome outcome = Simulation.run(seed, settings, conduct);
        RuntimeException failure = outcome.failure();
        if (failure != null) {
            var violation = new Violation(Violation.Kind.FAILURE, reason(failure), List.of());
            return new SeedReport(seed, settings, outcome.history(), List.of(violation), 0);
        }
        Verdict verdict = new Checker().judge(outcome.history());
        return new SeedReport(seed, settings, outcome.history(), verdict.violations(), verdict.undecided());
    }

    /**
     * Lives through seeds from this one on, several at a time: threads of one simulation that give way to one another leave processors idle.
     *
     * @param isWanted whether there is to be another seed, this one
     * @param goesOn gets the reports in the order of their seeds, in the calling thread, and says whether it wants more
     */
    public void run(long from, LongPredicate isWanted, Predicate<SeedReport> goesOn) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, Verification::daemon);
        try {
            Deque<Future<SeedReport>> underway = new ArrayDeque<>();
            long next = from;
            do {
                while (underway.size() < AT_ONCE && isWanted.test(next)) {
                    long seed = next++;
                    underway.add(threads.submit(() -> run(seed)));
                }
            } while (!underway.isEmpty() && goesOn.test(underway.remove().get()));
        } catch (ExecutionException e) {
            throw new IllegalStateException("a seed can't be judged", e.getCause());
        } finally {
            threads.shutdown();
        }
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "gridspace-verify");
        thread.setDaemon(true);
        return thread;
    }

    /** The same seed with fewer steps if something is wrong with them already, as few as that takes; else as it is. */
    public SeedReport shortened(SeedReport report) {
        int steps = 1;
        while (!report.isRight() && steps < settings.steps()) {
            var fewer = new Settings(steps, settings.clients(), settings.replicas());
            SeedReport shorter = new Verification(fewer, conduct).run(report.seed());
            if (!shorter.isRight()) {
                return shorter;
            }
            steps += 1 + steps / 8;
        }
        return report;
    }

    private static String reason(RuntimeException failure) {
        StackTraceElement[] where = failure.getStackTrace();
        return failure + (where.length == 0 ? "" : " at " + where[0]);
    }
}
