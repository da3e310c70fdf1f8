package org.gridspace.local.memorymodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.gridspace.local.memorymodel.program.Features;
import org.gridspace.local.memorymodel.program.Kind;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.ProgramGenerator;
import org.gridspace.local.memorymodel.program.Start;
import org.gridspace.testkit.RandomizedTestRuns;
import org.junit.jupiter.api.Test;

/** Tests that generated programs give the result of threads when each process has its own copies of the heaps. */
class MemoryModelTest {
    private static final int SEEDS = RandomizedTestRuns.runs(200);

    @Test
    void program_inSimulatedProcesses_hasTheResultOfThreads() throws Exception {
        Seeds.check(SEEDS, Features.ALL, SimulatedGrid::start);
    }

    @Test
    void program_onThreads_alwaysHasTheSameResult() throws InterruptedException {
        for (Program program : programs()) {
            Map<String, Long> result = ProgramRunner.onThreads(program);

            assertThat(ProgramRunner.onThreads(program))
                    .as("%s", program)
                    .isNotEmpty()
                    .isEqualTo(result);
        }
    }

    @Test
    void programs_ofTheDefaultSeeds_useEverySynchronizerAndKindOfThread() {
        String steps = programs().toString();

        for (Kind kind : Kind.values()) {
            assertThat(steps.contains(kind == Kind.CHECKPOINT ? "AwaitCheckpoint" : kind + "#"))
                    .as("a program uses %s", kind)
                    .isTrue();
        }
        assertThat(programs().stream().flatMap(program -> program.threads().stream()))
                .extracting(Program.Code::start)
                .contains(Start.values());
    }

    private static List<Program> programs() {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> ProgramGenerator.generate(seed, Features.ALL))
                .toList();
    }
}
