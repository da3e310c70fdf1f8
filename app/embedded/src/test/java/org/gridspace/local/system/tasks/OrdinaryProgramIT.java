package org.gridspace.local.system.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.grid.Outcome;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests typical thread pool usage in a real sandbox. This class deliberately has static fields that could not be
 * initialized in a sandbox.
 */
class OrdinaryProgramIT {
    private static final Map<String, Integer> CACHE = new HashMap<>();
    private static final double[] WEIGHTS = new double[1_000_000];
    private static final ServerSocket PORT = listening();
    private static final String USER = System.getProperty("user.name");
    private static Grid grid;
    private static GridExecutor pool;
    private static int factor = 1;

    private final int offset = 3;
    private final Thread own = new Thread();

    record Part(String name, double[] values) {}

    private static final class Node {
        private final String name;
        private final List<Node> below = new ArrayList<>();
        private Node above;

        Node(String name) {
            this.name = name;
        }
    }

    private static ServerSocket listening() {
        try {
            return new ServerSocket(0);
        } catch (IOException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    @BeforeAll
    static void start() {
        grid = Grid.local(1);
        pool = grid.executor("ordinary");
    }

    @AfterAll
    static void end() throws IOException {
        pool.close();
        grid.close();
        PORT.close();
    }

    @Test
    void staticFields_haveTheValuesOfTheSubmission() throws Exception {
        for (int i = 1; i <= 3; i++) {
            factor = i;
            CACHE.put("last", i);
            assertThat(pool.submit(() -> 7 * factor + CACHE.get("last")).get()).isEqualTo(8 * i);
        }
        assertThat(pool.submit(() -> USER).get()).isEqualTo(USER);
    }

    /** A class whose static initializer would start a grid in every task's process if it ran there. */
    static final class WithPool {
        static final Grid OWN = Grid.local(1);
        static final GridExecutor POOL = OWN.executor("static");

        static int run() throws Exception {
            return POOL.submit(() -> 42).get();
        }
    }

    @Test
    void poolInAStaticField_runsTasksOfItsClass() throws Exception {
        try (Grid own = WithPool.OWN) {
            assertThat(WithPool.run()).isEqualTo(42);
        }
    }

    @Test
    void subtask_seesThemToo() throws Exception {
        factor = 20;
        assertThat(pool.submit(() -> JobSpace.current().submit(() -> 2 * factor).get())
                        .get())
                .isEqualTo(40);
    }

    @Test
    void map_functionAndReducer_seeStaticFieldsAndFieldsOfThis() {
        factor = 2;
        CACHE.put("modulus", 1_000);

        int sum = pool.map(IntStream.range(0, 10_001).boxed(), n -> factor * n + offset)
                .reduce(0, (one, other) -> (one + other) % CACHE.get("modulus"));

        assertThat(sum).isEqualTo(3);
    }

    @Test
    void map_function_hasThePermissionsOfATask() {
        String file = Path.of("pom.xml").toAbsolutePath().toString();

        assertThat(pool.map(List.of(file), name -> Files.size(Path.of(name)) > 0)
                        .toList())
                .containsExactly(true);
    }

    @Test
    void map_elementsThatThrowOrEndTheProcess_failAlone() {
        List<Outcome<Integer>> outcomes = pool.map(IntStream.range(0, 16).boxed(), n -> {
                    String text = n == 12 ? null : "text";
                    return n == 3 ? new long[Integer.MAX_VALUE].length : text.length();
                })
                .batch(8)
                .outcomes()
                .toList();

        assertThat(outcomes).hasSize(16).filteredOn(Outcome::isSuccess).hasSize(14);
        assertThat(outcomes.get(3).failure())
                .isInstanceOfSatisfying(
                        TaskFailed.class, e -> assertThat(e.certificate()).isPresent());
        assertThat(outcomes.get(12).failure()).hasMessageContaining("String.length()");
    }

    @Test
    void fieldOfThis_travelsWithoutTheOthers() throws Exception {
        assertThat(own.isAlive()).isFalse();
        assertThat(pool.submit(() -> offset + 1).get()).isEqualTo(4);
    }

    @Test
    void plainObjects_comeBack() throws Exception {
        Part part = pool.submit(() -> new Part("a", new double[] {1, 2})).get();
        assertThat(part.values()).containsExactly(1, 2);
        Node root = pool.submit(() -> {
                    var top = new Node("top");
                    var leaf = new Node("leaf");
                    leaf.above = top;
                    top.below.add(leaf);
                    return top;
                })
                .get();
        assertThat(root.below.get(0).name).isEqualTo("leaf");
        assertThat(root.below.get(0).above).isSameAs(root);
    }

    @Test
    void openPort_isRefusedWithItsField() {
        assertThatThrownBy(() -> pool.submit(() -> PORT.getLocalPort()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("`PORT`");
    }

    @Test
    void broadcastAndPerProcess_inTasksAndSubtasks_areCreatedOncePerProcess() throws Exception {
        Supplier<Part> part = pool.broadcast(new Part("first", new double[] {1, 2, 3}));
        String file = Path.of("pom.xml").toAbsolutePath().toString();
        Supplier<long[]> uses = pool.perProcess(() -> new long[] {Files.size(Path.of(file)) + offset, 0});
        GridCallable<String> task = () -> {
            double last =
                    JobSpace.current().submit(() -> part.get().values()[2]).get();
            return part.get().name() + " " + last + " " + uses.get()[0] + " " + ++uses.get()[1];
        };
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            seen.add(pool.submit(task).get());
        }

        String start = "first 3.0 " + (Files.size(Path.of(file)) + offset) + " ";
        assertThat(seen).allMatch(line -> line.startsWith(start)).anyMatch(line -> line.equals(start + 2));
    }

    @Test
    void largeStaticArray_updatedInPlace_isSeenByTasksAndSubtasks() throws Exception {
        for (int round = 1; round <= 2; round++) {
            WEIGHTS[0] = round;
            assertThat(pool.submit(() -> WEIGHTS[0]
                                    + JobSpace.current()
                                            .submit(() -> WEIGHTS[0])
                                            .get())
                            .get())
                    .isEqualTo(2.0 * round);
        }
    }

    @Test
    void shutdownNow_noBatchOfAMappingHasStarted_cancelsTheMapping() {
        try (GridExecutor idle =
                grid.executor("idle", JobOptions.builder().needs("absent").build())) {
            List<Runnable> returned = new ArrayList<>();
            var reports = new AtomicInteger();
            Mapping<Integer> mapping = idle.map(List.of(1), n -> n).onProgress(progress -> {
                assertThat(returned).as("batches returned by shutdownNow").isEmpty();
                if (reports.incrementAndGet() == 2) { // the first report precedes the submission
                    returned.addAll(idle.shutdownNow());
                }
            });

            assertThatThrownBy(mapping::toList).isInstanceOf(CancellationException.class);
        }
    }
}
