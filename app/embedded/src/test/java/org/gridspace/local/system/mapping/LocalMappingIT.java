package org.gridspace.local.system.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.grid.Outcome;
import org.gridspace.local.system.JavaProgram;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that mappings keep their sandbox processes, their batches and their memory bounds, on a grid with one slot. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class LocalMappingIT {
    private final Grid grid = Grid.local(1);

    @AfterAll
    void stop() {
        grid.close();
    }

    private static Stream<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed();
    }

    private static final class Parsing {
        static final List<String> WORDS = new ArrayList<>();

        static List<String> run(GridExecutor pool, Supplier<UUID> process) {
            return pool.map(upTo(3), n -> process.get() + Scoring.separator() + WORDS.size())
                    .toList();
        }
    }

    private static final class Scoring {
        static final int[] WEIGHTS = {0};

        static String separator() {
            return " ";
        }

        static List<String> run(GridExecutor pool, Supplier<UUID> process) {
            return pool.map(upTo(3), n -> process.get() + separator() + WEIGHTS[0])
                    .toList();
        }
    }

    @Test
    void map_stagesInSeveralClasses_shareAProcessAndSeeCurrentStaticFields() {
        try (GridExecutor pool = grid.executor("stages")) {
            Supplier<UUID> process = pool.perProcess(UUID::randomUUID);
            UUID first = idOf(pool, process);
            for (int round = 1; round <= 3; round++) {
                Parsing.WORDS.add("word");
                Scoring.WEIGHTS[0] = -round;

                assertThat(Parsing.run(pool, process)).containsOnly(first + " " + round);
                assertThat(Scoring.run(pool, process)).containsOnly(first + " " + -round);
            }
        }
    }

    private static UUID idOf(GridExecutor pool, Supplier<UUID> process) {
        return pool.submit(() -> process.get()).join();
    }

    @Test
    void submit_sixOpenJobsInTurn_eachKeepsItsOwnProcess() {
        List<GridExecutor> pools = upTo(6).map(n -> grid.executor("part" + n)).toList();
        try {
            List<Supplier<UUID>> processes = pools.stream()
                    .map(pool -> pool.<UUID>perProcess(UUID::randomUUID))
                    .toList();

            assertThat(upTo(18).map(n -> idOf(pools.get(n % 6), processes.get(n % 6)))
                            .distinct())
                    .hasSize(6);
        } finally {
            pools.forEach(GridExecutor::close);
        }
    }

    /** Reports the start of an element. A task that sleeps after using a shared object would give up its slot. */
    public static class Started extends JobBound {
        private static final long serialVersionUID = 1L;

        public String run;

        static Started of(String run) {
            var started = new Started();
            started.run = run;
            return started;
        }
    }

    /** Closes a stream while a batch of 1,000 slow elements is running. */
    private void closeDuringBatch(GridExecutor pool, long elementMillis) {
        String run = "sleep " + elementMillis;
        Mapping<Integer> mapping = pool.map(upTo(2_000).toList(), n -> {
            if (n >= 1_000) {
                JobSpace.current().write(Started.of(run), Duration.ofMinutes(1));
                TimeUnit.MILLISECONDS.sleep(elementMillis);
            }
            return n;
        });
        try (Stream<Integer> results = mapping.batch(1_000).stream()) {
            assertThat(results.findFirst()).contains(0);
            await().atMost(Duration.ofMinutes(1)).until(() -> grid.space().read(Started.of(run), null, 0) != null);
        }
    }

    @Test
    void stream_closedDuringABatch_keepsTheProcess() {
        try (GridExecutor pool = grid.executor("search")) {
            Supplier<UUID> process = pool.perProcess(UUID::randomUUID);
            UUID before = idOf(pool, process);

            closeDuringBatch(pool, 300);

            assertThat(idOf(pool, process)).isEqualTo(before);
        }
    }

    @Test
    void stream_closedDuringAnEndlessElement_replacesTheProcess() {
        try (GridExecutor pool = grid.executor("endless")) {
            Supplier<UUID> process = pool.perProcess(UUID::randomUUID);
            UUID before = idOf(pool, process);

            closeDuringBatch(pool, Long.MAX_VALUE);

            assertThat(idOf(pool, process)).isNotEqualTo(before);
        }
    }

    @Test
    void outcomes_elementsQueueBeyondTheDeadline_onlyTheHangingOneFails() {
        try (GridExecutor warm = grid.executor("start")) {
            warm.submit(() -> 0).join(); // the worker's start must not count
        }
        try (GridExecutor pool = grid.executor(
                        "deadline",
                        JobOptions.builder().deadline(Duration.ofSeconds(4)).build());
                Stream<Outcome<Integer>> outcomes = pool.map(upTo(8), n -> {
                            TimeUnit.MILLISECONDS.sleep(n == 1 ? Long.MAX_VALUE : 200);
                            return n;
                        })
                        .outcomes()) {
            assertThat(outcomes.filter(each -> !each.isSuccess()))
                    .singleElement()
                    .satisfies(failed -> {
                        assertThat(failed.index()).isOne();
                        assertThat(failed.failure()).hasMessageContaining("deadline");
                    });
        }
    }

    @Test
    void toList_manyConcurrentMappings_stayBatched() {
        try (GridExecutor pool = grid.executor("concurrent")) {
            var mappings = upTo(32).map(
                            i -> pool.map(upTo(1_000), n -> JobSpace.current().taskNumber()))
                    .map(mapping -> CompletableFuture.supplyAsync(mapping::toList, task -> new Thread(task).start()))
                    .toList();
            var tasks = mappings.stream().flatMap(each -> each.join().stream()).toList();

            assertThat(tasks).hasSize(32_000);
            assertThat(tasks.stream().distinct().count()).isLessThan(8_000);
        }
    }

    /** A program whose results turn large, and together exceed its heap. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // reports to the test
    static final class Frames {
        private record Frame(String pixels) {}

        private Frames() {}

        public static void main(String[] args) {
            try (Grid grid = Grid.local(2);
                    GridExecutor pool = grid.executor("frames");
                    Stream<Frame> frames =
                            pool.map(upTo(20_400), n -> new Frame("x".repeat(n < 20_000 ? 0 : 1_000_000))).stream()) {
                System.out.println(
                        frames.mapToLong(frame -> frame.pixels().length()).sum());
            }
        }
    }

    @Test
    void stream_resultsTurnLarge_fitsIntoASmallHeap(@TempDir Path folder) throws Exception {
        ProcessBuilder program = JavaProgram.of(
                JavaProgram.OWN_JDK,
                System.getProperty("java.class.path"),
                "-Xmx192m",
                "-XX:+ExitOnOutOfMemoryError",
                Frames.class.getName());

        assertThat(JavaProgram.run(program, folder).lines()).contains("400000000");
    }
}
