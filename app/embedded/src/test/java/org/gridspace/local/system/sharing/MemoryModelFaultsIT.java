package org.gridspace.local.system.sharing;

import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.Query;
import org.gridspace.common.DaemonThreads;
import org.gridspace.local.EmbeddedGrid;
import org.gridspace.local.memorymodel.ProgramRunner;
import org.gridspace.local.memorymodel.Seeds;
import org.gridspace.local.memorymodel.interpreter.Signal;
import org.gridspace.local.memorymodel.program.Features;
import org.gridspace.local.memorymodel.program.MarkedProgram;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.ProgramGenerator;
import org.junit.jupiter.api.Test;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests that a generated program neither hangs nor gives another result than threads when its worker fails. */
class MemoryModelFaultsIT {
    private static final WorkerFault[] FAULTS = WorkerFault.values();

    @Test
    @SetSystemProperty(key = "gridspace.timeout.session-lease", value = WorkerFault.LEASE)
    @SetSystemProperty(key = "gridspace.timeout.sandbox-silence", value = WorkerFault.LEASE)
    void program_whoseWorkerFails_hasTheResultOfThreadsOrThrows() throws Exception {
        Seeds.check(
                FAULTS.length,
                Features.FOR_FAULTS,
                () -> EmbeddedGrid.start(ProgramGenerator.SLOTS),
                1,
                MemoryModelFaultsIT::checkWithFault);
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the log is the report
    private static void checkWithFault(ProgramRunner runner, Program plain) throws Exception {
        var random = new Random(new SplittableRandom(plain.seed()).split().nextLong());
        MarkedProgram marked = MarkedProgram.of(plain, random);
        WorkerFault fault = FAULTS[Math.floorMod(plain.seed(), FAULTS.length)];
        var grid = (EmbeddedGrid) runner.grid();
        var injection = new FutureTask<>(() -> {
            Query<Signal> mark = Query.of(Signal.class).where("name").is(marked.entryName());
            grid.typedSpace().read(mark, Duration.ofDays(1)).orElseThrow();
            fault.inject(grid.workers().get(0), random);
            return null;
        });
        System.out.println("Seed " + plain.seed() + ": " + fault);
        DaemonThreads.start("fault", injection);
        try {
            runner.check(marked.program());
        } catch (ExecutionException e) {
            System.out.println("The program fails with " + e.getCause());
        }
        injection.get(1, TimeUnit.MINUTES); // fails if the program has failed before the fault
    }
}
