package org.gridspace.benchmarks;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Checks that matching is as fast in a large space as in a small one. Prints a table of ratios between the times under
 * a heavy and a light load, and exits with code 1 if a ratio is not below its limit. The arguments are the number of
 * rounds (default 5) and a prefix of the names of the ratios to measure (default: all).
 *
 * <p>Only the ratios for calls over the network have a limit, because applications observe the time of those calls. The
 * engine accounts for only a few hundred nanoseconds of such a call, and for much less if the space fits into the CPU
 * caches. The ratios for the engine alone are therefore informational.
 */
public final class EngineBenchmark {
    private static final double LIMIT = 1.5;
    private static final double NO_LIMIT = Double.POSITIVE_INFINITY;
    private static final int FEW = 1_000;
    private static final int MANY = 1_000_000;

    private static final List<LoadComparison> ALL = List.of(
            new LoadComparison("KeyedTakeRatio", KeyedTakeOverTheWire.class, "takeAndWriteBack", FEW, MANY, LIMIT),
            new LoadComparison("KeyedMissRatio", KeyedTakeOverTheWire.class, "miss", FEW, MANY, LIMIT),
            new LoadComparison(
                    "EngineKeyedTakeRatio", KeyedTakeBenchmark.class, "takeAndWriteBack", FEW, MANY, NO_LIMIT),
            new LoadComparison("EngineKeyedMissRatio", KeyedTakeBenchmark.class, "miss", FEW, MANY, NO_LIMIT),
            new LoadComparison(
                    "EngineWaitersRatio", ContendedMatchBenchmark.class, "writeToAWaitingTake", 0, 100_000, NO_LIMIT),
            new LoadComparison(
                    "EngineCrowdRatio", ContendedMatchBenchmark.class, "writeThatConcernsNobody", 0, 100_000, NO_LIMIT),
            new LoadComparison(
                    "EngineHeldRatio", ContendedMatchBenchmark.class, "takeBehindHeld", 0, 10_000, NO_LIMIT));

    private EngineBenchmark() {}

    /** Runs the comparisons. The class comment describes the arguments. */
    public static void main(String[] args) throws RunnerException {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        String wanted = args.length > 1 ? args[1] : "";
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        out.println("ratio                       load        ns/op      load        ns/op   median    range");
        boolean good = true;
        for (LoadComparison comparison : ALL) {
            if (comparison.name().startsWith(wanted)) {
                LoadComparison.Result result = comparison.run(rounds);
                out.println(result.line());
                good &= result.isWithinLimit();
            }
        }
        System.exit(good ? 0 : 1);
    }
}
