package org.gridspace.worker.system.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.TaskOutput;
import org.gridspace.task.GridCallable;
import org.gridspace.worker.Talking;
import org.gridspace.worker.TestGrid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests how task output appears to the master's user, on a real grid. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TaskOutputIT {
    private final ByteArrayOutputStream seen = new ByteArrayOutputStream();
    private TestGrid testGrid;
    private Grid grid;

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        testGrid.startWorkers(2);
        grid = testGrid.connect();
    }

    @AfterAll
    void stop() throws Exception {
        if (grid != null) {
            grid.close();
        }
        testGrid.close();
    }

    /**
     * Returns an executor whose task output is captured. A job keeps the standard error stream that is set when it
     * starts.
     */
    private GridExecutor executor(String name, TaskOutput wish) {
        PrintStream before = System.err;
        seen.reset();
        System.setErr(new PrintStream(seen, true, UTF_8));
        try {
            return grid.executor(name, JobOptions.builder().output(wish).build());
        } finally {
            System.setErr(before);
        }
    }

    private List<String> lines() {
        return seen.toString(UTF_8).lines().toList();
    }

    private static void get(Future<?> future) throws Exception {
        future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void submit_manyPrintingTasks_eachIsCompleteAndInOrderWhenItsFutureIsDone() throws Exception {
        try (GridExecutor pool = executor("talk", TaskOutput.SHOWN)) {
            List<Future<?>> futures = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                futures.add(pool.submit(Talking.lines(20)));
            }
            for (int i = 0; i < futures.size(); i++) {
                get(futures.get(i));
                String heading = "[talk " + i + " @";
                assertThat(lines().stream()
                                .filter(line -> line.startsWith(heading))
                                .map(line -> line.substring(line.indexOf(']') + 2)))
                        .containsExactlyElementsOf(Talking.expected(20));
            }
        }
        assertThat(testGrid.jobEntries()).isZero();
    }

    @Test
    void submit_longTask_isHeardWhileItRuns() throws Exception {
        try (GridExecutor pool = executor("long", TaskOutput.SHOWN)) {
            Future<?> future = pool.submit(Talking.endless());
            await().atMost(PATIENCE).until(() -> lines().stream().anyMatch(line -> line.endsWith("] still here")));
            assertThat(future.isDone()).isFalse();
            future.cancel(true);
        }
    }

    @Test
    void submit_taskThatPrintsTooMuch_returnsAndItsMasterReadsHowMuchIsMissing() throws Exception {
        try (GridExecutor pool = executor("much", TaskOutput.SHOWN)) {
            assertThat(pool.submit(Talking.much(17_000_000)).get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo("done");
            assertThat(lines().get(lines().size() - 1))
                    .endsWith(String.format("(%,d more bytes of output were omitted)", 17_000_000 - (16 << 20)));
        }
    }

    /** Runs a task and returns its output lines, without their prefixes and without stack trace frames. */
    private List<String> said(GridCallable<String> task) throws Exception {
        try (GridExecutor pool = executor("log", TaskOutput.SHOWN)) {
            get(pool.submit(task));
        }
        return lines().stream()
                .map(line -> line.substring(line.indexOf(']') + 2).strip()) // Log4j prints a space before exceptions
                .filter(line -> !line.isEmpty() && !line.startsWith("at "))
                .toList();
    }

    @Test
    void submit_taskThatLogs_isHeardWhateverApiItUses() throws Exception {
        assertThat(said(LoggingTasks.byTheJdk()))
                .containsExactly(
                        "INFO app.jul: hello 1",
                        "WARNING app.jul: trouble",
                        "java.lang.IllegalStateException: by JUL",
                        "INFO app.system: hello 2");
        // The program's own logging configuration applies, and its level is WARN.
        assertThat(said(LoggingTasks.byLog4j()))
                .singleElement(STRING)
                .endsWith("WARN  LoggingTasks: trouble: by Log4j");
        String bySlf4j = "WARN  LoggingTasks: of three: by SLF4J";
        assertThat(said(LoggingTasks.bySlf4j())).singleElement(STRING).endsWith(bySlf4j);
        try (OlderSlf4j program = OlderSlf4j.open()) {
            assertThat(said(program.task())).singleElement(STRING).endsWith(bySlf4j);
        }
    }

    @Test
    void submit_outputNotToBeShown_showsNothing() throws Exception {
        for (TaskOutput wish : List.of(TaskOutput.KEPT, TaskOutput.LEFT)) {
            try (GridExecutor pool = executor("quiet", wish)) {
                GridFuture<?> future = pool.submit(Talking.lines(3));
                get(future);
                assertThat(future.output()).isEqualTo(wish == TaskOutput.KEPT ? Talking.expected(3) : List.of());
            }
            assertThat(lines()).isEmpty();
        }
    }
}
