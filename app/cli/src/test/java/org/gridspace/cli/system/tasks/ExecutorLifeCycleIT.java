package org.gridspace.cli.system.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.gridspace.cli.system.HandmadeGrid;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how programs end, on a grid with one slot. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // standalone programs
class ExecutorLifeCycleIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String ENDLESS_TASK =
            "pool.submit(() -> { System.out.println(\"started\"); new CountDownLatch(1).await(); return 0; })";

    @TempDir
    static Path folder;

    private static HandmadeGrid grid;

    @BeforeAll
    static void start() throws Exception {
        grid = new HandmadeGrid(folder, 1);
    }

    @AfterAll
    static void stop() {
        grid.close();
    }

    /** The job's lease is so long that an endless task would block all later tests unless the exit cancels it. */
    private static Launched run(String statements) throws IOException {
        Path source = Files.writeString(
                Files.createTempDirectory(folder, "program").resolve("Ending.java"), """
                import java.util.concurrent.*;
                import org.gridspace.grid.*;
                public class Ending {
                    public static void main(String[] args) throws Exception {
                        Grid grid = Grid.connect(args[0]);
                        GridExecutor pool = grid.executor("ending", JobOptions.builder().lease(java.time.Duration.ofMinutes(30)).build());
                        %s
                    }
                }
                """.formatted(statements));
        return Launched.gridspaceIn(folder, List.of(), "run", source.toString(), grid.uri());
    }

    private static void assertSlotIsFree() throws Exception {
        try (Launched next = run("System.out.println(pool.submit(() -> 42).get());")) {
            assertThat(next.awaitExit(PATIENCE)).isZero();
            assertThat(next.out()).containsExactly("42");
            assertThat(next.err()).noneMatch(line -> line.contains("Cancelling"));
        }
    }

    @Test
    void shutdown_thenEndOfMain_waitsForTasksAndCallbacksAndPrintsUncaughtExceptions() throws Exception {
        try (Launched program = run("""
                pool.execute(() -> { throw new ArithmeticException("no stock"); });
                pool.submit(() -> 42).thenAccept(value -> {
                    while (!pool.isTerminated()) Thread.onSpinWait();
                    System.out.println(java.math.BigInteger.TWO.pow(1500).nextProbablePrime().signum() * value);
                });
                pool.shutdown();""")) {
            assertThat(program.awaitExit(PATIENCE)).isZero();
            assertThat(program.out()).containsExactly("42");
            assertThat(String.join("\n", program.err()))
                    .contains("\"job ending\" java.lang.ArithmeticException: no stock", "(Ending.java:7)")
                    .doesNotContain("Cancelling");
        }
    }

    @Test
    void endOfMain_withoutShutdown_waitsForTasksAndTheirStages() throws Exception {
        try (Launched program = run("""
                Thread main = Thread.currentThread();
                var mainHasEnded = grid.countDownLatch("main", 1);
                for (int i = 0; i < 2; i++) {
                    pool.submit(() -> { mainHasEnded.await(); return 20; })
                            .thenApplyAsync(n -> n + 1, pool)
                            .thenAccept(System.out::println);
                }
                Thread watcher = new Thread(() -> {
                    while (main.isAlive()) Thread.onSpinWait();
                    mainHasEnded.countDown();
                });
                watcher.setDaemon(true);
                watcher.start();""")) {
            assertThat(program.awaitExit(PATIENCE)).isZero();
            assertThat(program.out()).containsExactly("21", "21");
            assertThat(program.err()).noneMatch(line -> line.contains("Cancelling"));
        }
    }

    @Test
    void exit_withoutShutdown_cancelsTheJobAndSaysSo() throws Exception {
        try (Launched program = run("var task = " + ENDLESS_TASK
                + "; while (task.output().isEmpty()) Thread.onSpinWait(); System.exit(0);")) {
            assertThat(program.awaitExit(PATIENCE)).isZero();
            assertThat(program.err()).contains("[ending] Cancelling 1 unfinished task, because the program is exiting");
        }
        assertSlotIsFree();
    }

    @Test
    void ctrlC_always_cancelsTheJobAndSaysSo() throws Exception {
        try (Launched program = run(ENDLESS_TASK + "; " + ENDLESS_TASK + ".get();")) {
            program.awaitErr("[ending 0 @");

            program.signal("INT");

            assertThat(program.awaitExit(PATIENCE)).isEqualTo(130);
            assertThat(program.err())
                    .last()
                    .isEqualTo("[ending] Cancelling 2 unfinished tasks, because the program is exiting");
        }
        assertSlotIsFree();
    }

    @Test
    void exit_whileAShutdownHookClosesTheExecutor_doesNotHang() throws Exception {
        try (Launched program = run(
                ENDLESS_TASK + "; Runtime.getRuntime().addShutdownHook(new Thread(pool::close)); System.exit(3);")) {
            assertThat(program.awaitExit(PATIENCE)).isEqualTo(3);
        }
    }

    @Test
    void closingTheGrid_afterShutdown_cancelsTheTasksAndSaysSo() throws Exception {
        try (Launched program = run(ENDLESS_TASK + "; pool.shutdown(); grid.close();")) {
            assertThat(program.awaitExit(PATIENCE)).isZero();
            assertThat(program.err())
                    .filteredOn(line -> line.contains("Cancelling"))
                    .singleElement()
                    .asString()
                    .contains("close the executor first");
        }
    }

    @Test
    void submit_ofLargeDataWithTheInterruptStatusSet_runsAndKeepsTheStatus() throws Exception {
        try (Launched program = run("""
                byte[] data = new byte[20_000_000];
                Thread.currentThread().interrupt();
                var shared = pool.broadcast(data);
                Future<Integer> length = pool.submit(() -> data.length + shared.get().length);
                System.out.println(Thread.interrupted() + " " + length.get());""")) {
            assertThat(program.awaitExit(PATIENCE)).as("%s", program.err()).isZero();
            assertThat(program.out()).containsExactly("true 40000000");
        }
    }
}
