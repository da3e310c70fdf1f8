package org.gridspace.local.memorymodel;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.gridspace.grid.Grid;
import org.gridspace.local.memorymodel.program.Features;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.ProgramGenerator;

/**
 * Checks the programs of consecutive seeds. The property {@code seed} sets the first seed. The property {@code seeds}
 * sets their number, and {@code minutes} sets a time instead. Stateless.
 */
public final class Seeds {
    private static final int MAX_FAILURES = Integer.getInteger("failures", 3);

    private Seeds() {}

    /** Checks one program. */
    public interface Check {
        void run(ProgramRunner runner, Program program) throws Exception;
    }

    /** Checks that programs give the result of threads. A grid keeps all named objects open, so it is replaced regularly. */
    public static void check(int count, Features features, Callable<? extends Grid> grids) throws Exception {
        check(count, features, grids, 10, ProgramRunner::check);
    }

    /** Checks programs, prints those that fail, and then fails with their seeds. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the log is the report
    public static void check(
            int count, Features features, Callable<? extends Grid> grids, int programsPerGrid, Check check)
            throws Exception {
        long first = Long.getLong("seed", 1);
        Long minutes = Long.getLong("minutes");
        long end = minutes == null ? first + Integer.getInteger("seeds", count) : Long.MAX_VALUE;
        Instant deadline = minutes == null ? Instant.MAX : Instant.now().plus(Duration.ofMinutes(minutes));
        List<Long> failed = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        long seed = first;
        while (seed < end && Instant.now().isBefore(deadline) && failed.size() < MAX_FAILURES) {
            try (var runner = new ProgramRunner(grids.call())) {
                for (long last = Math.min(end, seed + programsPerGrid); seed < last; ) {
                    Program program = ProgramGenerator.generate(seed++, features);
                    try {
                        check.run(runner, program);
                    } catch (AssertionError | ExecutionException | TimeoutException e) {
                        System.out.println(program);
                        e.printStackTrace(System.out);
                        failed.add(program.seed());
                        failures.add(e);
                        break; // its remaining threads could disturb the next program
                    }
                }
            }
        }
        System.out.println("Checked the seeds " + first + " to " + (seed - 1));
        if (!failed.isEmpty()) {
            throw new AssertionError(
                    "Of %d programs, those with the seeds %s failed. The log lists their steps. Repeat one with -Dseed=%d -Dseeds=1"
                            .formatted(seed - first, failed, failed.get(0)),
                    failures.get(0));
        }
    }
}
