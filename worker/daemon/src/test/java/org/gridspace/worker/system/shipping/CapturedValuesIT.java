package org.gridspace.worker.system.shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.gridspace.worker.system.shipping.ChangingValues.KINDS;
import static org.gridspace.worker.system.shipping.ChangingValues.VARIABLES;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.code.BlobStore;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.TaskOutput;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskBatch;
import org.gridspace.task.GridCallable;
import org.gridspace.testkit.CompiledSources;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.TestGrid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes captured and static values between submissions, on both sides of each threshold at which a value is treated
 * differently, and compares the results with those of a thread pool. The only permitted difference is that a task
 * fails if it writes. {@code -Dgridspace.model.seed=N} changes the seed.
 */
class CapturedValuesIT {
    private static final long SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final int MIN_CARRIED_BYTES = constant("code.LargeValueSelection", "MIN_CARRIED_BYTES");
    private static final int MIN_NEW_BYTES = constant("code.LargeValueSelection", "MIN_NEW_BYTES");
    private static final int FIRST_STATIC = VARIABLES.size() / 2;

    private static TestGrid testGrid;
    private static Grid grid;

    private final Random random = new Random(SEED);
    private final ExecutorService threads = Executors.newFixedThreadPool(1);
    private final List<Submission> submissions = new ArrayList<>();
    private GridExecutor pool;
    private TaskFactory tasks = ChangingValues::task;

    /** Whether each task gets the rows of a matrix in an array of its own. */
    private boolean isOuterArrayCopied;

    /** See {@link ChangingValues#task}. */
    private interface TaskFactory {
        GridCallable<String> task(int variable, Object value, @Nullable Integer place);
    }

    private enum Packaging {
        FOLDER,
        ONE_JAR,
        SEVERAL_JARS
    }

    private enum Step {
        READ_REPEATEDLY,
        CHANGE_IN_PLACE,
        REPLACE,
        WRITE_IN_TASK
    }

    private record Submission(String description, GridFuture<String> future, String expected, boolean writes) {}

    /** A value for the grid, and an equal one for the thread pool. */
    private record Twins(Object onGrid, Object onThreads) {
        static Twins of(Supplier<Object> factory) {
            return new Twins(factory.get(), factory.get());
        }

        void toggle(int place) {
            ChangingValues.toggle(onGrid, place);
            ChangingValues.toggle(onThreads, place);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        testGrid = TestGrid.start();
        testGrid.startWorkers(1);
        grid = testGrid.connect();
    }

    @AfterAll
    static void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    @BeforeEach
    void startJob() {
        pool = grid.executor(
                "values", JobOptions.builder().output(TaskOutput.KEPT).build());
    }

    @AfterEach
    void closeJob() {
        threads.shutdown();
        pool.close();
    }

    /** Reads a threshold that is not public. */
    private static int constant(String type, String name) {
        try {
            Field field = Class.forName("org.gridspace." + type).getDeclaredField(name);
            field.setAccessible(true);
            return (int) field.getLong(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the threshold " + type + "." + name + " has been moved or renamed", e);
        }
    }

    /** Returns sizes 10 % below and above each threshold, which is more than a task adds to the size of its value. */
    static IntStream bytes() {
        return IntStream.of(
                        constant("graph.NumberArrayCopier", "MIN_BYTES"),
                        WriteHooks.LARGE_BYTES,
                        TaskBatch.MAX_ITEM_BYTES,
                        TaskBatch.FULL_BYTES,
                        MIN_CARRIED_BYTES,
                        WireLimits.CHUNK_BYTES,
                        MIN_NEW_BYTES,
                        BlobStore.MIN_BLOB_BYTES,
                        QueuedTaskEntry.MAX_BYTES)
                .distinct()
                .flatMap(threshold -> IntStream.of(threshold - threshold / 10, threshold + threshold / 10));
    }

    @ParameterizedTest
    @MethodSource("bytes")
    void submit_arraysMatricesMapsAndObjects_behaveAsOnThreads(int bytes) throws Exception {
        for (int i = 0; i < KINDS.size(); i++) {
            IntFunction<Object> kind = KINDS.get(i);
            int units = Math.round(100f * bytes / (bytesOf(kind.apply(200)) - bytesOf(kind.apply(100))));
            compare(i, () -> kind.apply(units));
        }
    }

    @ParameterizedTest
    @EnumSource(Packaging.class)
    @SuppressWarnings({"unchecked", "NullAway"}) // the program's types are not known here
    void submit_programInAFolderOrInJars_behavesAsOnThreads(Packaging packaging, @TempDir Path folder)
            throws Exception {
        try (var loader =
                new URLClassLoader(classPath(packaging, folder), getClass().getClassLoader())) {
            BiFunction<Object[], Integer, String> report = ChangingValues::report;
            var program = (BiFunction<Integer, Object, Function<Integer, GridCallable<String>>>)
                    loader.loadClass("shop.Tasks")
                            .getConstructor(BiFunction.class)
                            .newInstance(report);
            tasks = (variable, value, place) -> program.apply(variable, value).apply(place);
            int large = random.nextInt(KINDS.size());
            for (int i = 0; i < KINDS.size(); i++) {
                IntFunction<Object> kind = KINDS.get(i);
                int units = i == large ? MIN_CARRIED_BYTES / 256 : 10;
                compare(i, () -> kind.apply(units));
            }
        }
    }

    private static URL[] classPath(Packaging packaging, Path folder) throws IOException {
        CompiledSources compiled = CompiledSources.of(Path.of("src", "test", "programs"), folder.resolve("classes"));
        List<Path> places = switch (packaging) {
            case FOLDER -> List.of(compiled.classes());
            case ONE_JAR -> List.of(compiled.jar(folder.resolve("all.jar"), "shop", "billing", "org"));
            case SEVERAL_JARS ->
                List.of(
                        compiled.jar(folder.resolve("main.jar"), "shop/Tasks.class"),
                        compiled.jar(folder.resolve("billing.jar"), "shop/config", "billing"),
                        compiled.jar(folder.resolve("partner.jar"), "org"));
        };
        URL[] urls = new URL[places.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = places.get(i).toUri().toURL();
        }
        return urls;
    }

    @Test
    void submit_valueOfFewOrManyLargeParts_behavesAsOnThreads() throws Exception {
        int limit = constant("code.LargeValueSelection", "MAX_SPLIT");
        int columns = 2 * WriteHooks.LARGE_BYTES / Long.BYTES;

        compare(0, () -> ChangingValues.matrix(limit, columns));
        compare(1, () -> ChangingValues.matrix(limit + 1, columns));
    }

    @Test
    void submit_fewOrManyLargeValuesInANewArrayEachTime_behaveAsOnThreads() throws Exception {
        int limit = constant("code.LargeValueSelection", "MAX_VALUES");
        int columns = MIN_NEW_BYTES / (limit + 2) / Long.BYTES; // a larger array would be stored whole
        isOuterArrayCopied = true;

        compare(0, () -> ChangingValues.matrix(limit, columns));
        compare(1, () -> ChangingValues.matrix(limit + 1, columns));
    }

    @Test
    void submit_deeplyNestedLargeValue_behavesAsOnThreads() throws Exception {
        int columns = MIN_CARRIED_BYTES / Long.BYTES;
        for (int i = 0; i < 2; i++) {
            int depth = (1 + 2 * i) * WriteHooks.MAX_LARGE_DEPTH / 2;
            compare(i, () -> ChangingValues.nested(ChangingValues.matrix(1, columns), depth));
        }
    }

    @Test
    void submit_fewOrManyTinyObjects_behaveAsOnThreads() throws Exception {
        int limit = constant("travel.value.MutationDetector", "MAX_UNSENT_OBJECTS");

        compare(0, () -> ChangingValues.matrix(limit - limit / 10, 1));
        compare(1, () -> ChangingValues.matrix(limit + limit / 10, 1));
    }

    @Test
    void submit_shortAndLongStrings_behaveAsOnThreads() throws Exception {
        for (int variable : new int[] {0, FIRST_STATIC}) {
            for (int i = 0; i < 20; i++) {
                String text = "x".repeat(WriteHooks.LARGE_BYTES - 3 + random.nextInt(4)) + random.nextInt(10);
                submit("text " + i, variable, new Twins(text, text), null);
            }
        }
        assertResults();
    }

    static IntStream cacheSizes() {
        return IntStream.of(
                        constant("code.LargeValueRegistry", "MAX_IDLE_GENERATIONS"),
                        constant("code.LargeValueRegistry", "MAX_VALUES"),
                        constant("travel.value.LargeValueCopyCache", "MAX_KEPT"))
                .distinct()
                .flatMap(limit -> IntStream.of(limit, limit + 2));
    }

    @ParameterizedTest
    @MethodSource("cacheSizes")
    void submit_asManyValuesAsACacheHoldsOrMore_behaveAsOnThreads(int count) throws Exception {
        // Values stay in the registry only once they have been used in turn.
        int rounds = count > 2 * constant("code.LargeValueRegistry", "MAX_IDLE_GENERATIONS") ? 2 : 1;
        List<Twins> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int columns = WriteHooks.LARGE_BYTES / Long.BYTES + i;
            values.add(Twins.of(() -> ChangingValues.matrix(1, columns)));
        }
        for (int i = 0; i < rounds * count; i++) {
            submit("value " + i % count, FIRST_STATIC, values.get(i % count), null);
        }
        for (int i : new int[] {count - 1, 0, 1, 2, 3 % count, count - 2}) {
            submit("value " + i + " again", FIRST_STATIC, values.get(i), null);
            values.get(i).toggle(place());
            submit("value " + i + " changed", FIRST_STATIC, values.get(i), null);
        }
        assertResults();
    }

    /** Runs the steps in random order with a value in a captured variable, and then in a static field. */
    private void compare(int variable, Supplier<Object> factory) throws Exception {
        for (int each : new int[] {variable, FIRST_STATIC + variable}) {
            List<Step> steps = new ArrayList<>(List.of(Step.values()));
            Collections.shuffle(steps, random);
            // Whatever the order was, the program and a task must each change a value that is stored and cached.
            steps.addAll(List.of(Step.READ_REPEATEDLY, Step.WRITE_IN_TASK, Step.CHANGE_IN_PLACE));
            run(steps, each, factory);
            assertThat(assertResults())
                    .as("seed %d, failures for %s after %s", SEED, VARIABLES.get(each), steps)
                    .isNotEmpty()
                    .allMatch(line ->
                            line.contains(MutationDetector.CHANGES) && line.contains("`" + VARIABLES.get(each) + "`"));
        }
    }

    private void run(List<Step> steps, int variable, Supplier<Object> factory) throws Exception {
        Twins value = Twins.of(factory);
        int partBytes = bytesOf(isOuterArrayCopied ? ((Object[]) value.onGrid())[0] : value.onGrid());
        int readsUntilStored = partBytes < WriteHooks.LARGE_BYTES ? 1 : MIN_CARRIED_BYTES / partBytes + 2;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            String description = "step " + i + " of " + steps;
            if (step == Step.REPLACE) {
                value = Twins.of(factory);
            }
            if (step == Step.REPLACE || step == Step.CHANGE_IN_PLACE) {
                value.toggle(place());
            } else if (step == Step.WRITE_IN_TASK) {
                submit(description, variable, value, place());
            }
            for (int read = 0; read < (step == Step.READ_REPEATEDLY ? readsUntilStored : 1); read++) {
                submit(description, variable, value, null);
            }
        }
    }

    private int place() {
        return random.nextBoolean() ? random.nextInt() : -random.nextInt(2);
    }

    /** Submits a task to both pools. The task on the grid may still be waiting when its value changes again. */
    private void submit(String description, int variable, Twins value, @Nullable Integer place) throws Exception {
        Object sent = isOuterArrayCopied ? ((Object[]) value.onGrid()).clone() : value.onGrid();
        GridFuture<String> future = pool.submit(tasks.task(variable, sent, place));
        String expected =
                threads.submit(tasks.task(variable, value.onThreads(), place)).get();
        if (place != null) {
            ChangingValues.toggle(value.onThreads(), place); // on the grid, no later task may see the write
        }
        submissions.add(new Submission(
                "seed " + SEED + ", " + VARIABLES.get(variable) + ", " + description, future, expected, place != null));
    }

    /** Compares the results of the tasks submitted since the last call, and returns the failures of those that write. */
    private List<String> assertResults() {
        List<String> failures = new ArrayList<>();
        for (Submission each : submissions) {
            if (each.writes()) {
                failures.add(each.description() + ": " + catchThrowable(each.future()::join));
            } else {
                assertThat(each.future().join()).as(each.description()).isEqualTo(each.expected());
                assertThat(each.future().output()).as(each.description()).isEmpty();
            }
        }
        submissions.clear();
        return failures;
    }

    private static int bytesOf(Object value) throws IOException {
        return ObjectGraph.write(value, WriteHooks.PLAIN).length;
    }

    @Test
    void submit_twoLargeArraysWithEqualContent_staySeparateObjects() {
        byte[] input = new byte[MIN_NEW_BYTES];
        byte[] output = new byte[MIN_NEW_BYTES];

        try (GridExecutor lenient = grid.executor(
                "lenient", JobOptions.builder().allowLocalChanges().build())) {
            for (int i = 0; i < 3; i++) {
                GridFuture<String> task = lenient.submit(() -> ++output[0] + " and " + input[0]);

                assertThat(task.join()).isEqualTo("1 and 0");
            }
        }
    }

    @Test
    void submit_taskFillsAConcurrentMapAndReturnsAnObject_fails() {
        Map<Integer, String> rest = new ConcurrentHashMap<>();

        GridFuture<List<String>> task = pool.submit(() -> {
            rest.put(1, "half a line");
            return List.of("a whole line");
        });

        assertThatThrownBy(task::join).hasMessageContaining(MutationDetector.CHANGES + "`rest`");
    }

    @Test
    void submit_sameMatrixInManyTasks_reachesTheWorkerOnce() throws Exception {
        double[][] matrix = new double[1_250][];
        for (int row = 0; row < matrix.length; row++) {
            matrix[row] = random.doubles(1_000).toArray();
        }
        pool.submit(() -> matrix.length).get();
        long before = bytesReadByTheWorker();
        assertThat(before).isPositive();

        for (int i = 0; i < 10; i++) {
            int row = i;
            assertThat(pool.submit(() -> matrix[row][0]).get()).isEqualTo(matrix[row][0]);
        }

        // A matrix for each task would be ten. The margin is for whatever else the worker reads meanwhile.
        assertThat(bytesReadByTheWorker() - before).isLessThan(4L * bytesOf(matrix));
    }

    /** Returns the bytes that the worker's threads have read. The process's own counter includes its ended children. */
    private static long bytesReadByTheWorker() throws IOException {
        Path folder = Path.of("/proc/" + testGrid.workers().get(0).pid() + "/task");
        try (Stream<Path> all = Files.list(folder)) {
            return all.mapToLong(CapturedValuesIT::bytesReadBy).sum();
        }
    }

    private static long bytesReadBy(Path thread) {
        try {
            return Long.parseLong(
                    Files.readAllLines(thread.resolve("io")).get(0).replace("rchar: ", ""));
        } catch (IOException e) {
            return 0; // the thread has ended
        }
    }
}
