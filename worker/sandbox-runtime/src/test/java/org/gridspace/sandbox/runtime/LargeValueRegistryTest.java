package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.Permissions;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.gridspace.code.BlobStore;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.CountedBlob;
import org.gridspace.code.LargeValueRegistry;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Packs tasks with large values as a master does, and runs them with a separate class loader, as a sandbox does. */
class LargeValueRegistryTest {
    private static final int LARGE = 600_000;
    private static final int SMALL_TASK_BYTES = 20_000;

    private final TaskPacker packer = new TaskPacker(true);
    private final LargeValueRegistry values = new LargeValueRegistry(this::storeFile);
    private final Map<String, byte[]> resources = Map.of();
    private final Map<String, ProgramStateRestorer> processes = new HashMap<>();
    private final List<String> failures = new ArrayList<>();
    private long storedBytes;
    private int loads;
    private int lastTaskBytes;
    private int tasks;

    @TempDir
    Path folder;

    static final class Statics {
        static double[] weights = {};
        static int counter;

        private Statics() {}
    }

    static final class Model implements Serializable {
        private static final long serialVersionUID = 1L;
        private static final ThreadLocal<List<Object>> WRITTEN = ThreadLocal.withInitial(ArrayList::new);

        private final double[][] layers = matrix(100, 6000);

        private void writeObject(ObjectOutputStream out) throws IOException {
            WRITTEN.get().add(this);
            out.defaultWriteObject();
        }
    }

    record Tree(@Nullable Tree left, @Nullable Tree right, long[] load) {
        static Tree of(int depth) {
            return depth == 0
                    ? new Tree(null, null, new long[100])
                    : new Tree(of(depth - 1), of(depth - 1), new long[100]);
        }
    }

    record Step(double[] data, int index) implements GridCallable<Double> {
        @Override
        public Double call() {
            return data[index];
        }
    }

    static final class Flow {
        long srcAddress;
        final long[] sizes = new long[100];
    }

    record Unit(String name) {}

    static final class Office {
        private final double[] used = new double[LARGE];
        final double[] unused = new double[LARGE];

        GridCallable<Integer> task() {
            return () -> used.length;
        }
    }

    private static double[][] matrix(int rows, int columns) {
        return new double[rows][columns];
    }

    private CountedBlob storeFile(BlobStore.Content content) {
        try {
            Path file = Files.createTempFile(folder, "value", "");
            try (OutputStream out = Files.newOutputStream(file)) {
                content.writeTo(out);
            }
            storedBytes += Files.size(file);
            return new CountedBlob(
                    file.toString(), Files.size(file), () -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class TaskBlobs implements BlobStore {
        private final List<CountedBlob> kept = new ArrayList<>();

        @Override
        public @Nullable String store(Content content) {
            return null;
        }

        @Override
        public LargeValueRegistry largeValues() {
            return values;
        }

        @Override
        public void keep(CountedBlob blob) {
            kept.add(blob);
        }
    }

    private PackedTask pack(GridCallable<?> task, TaskBlobs blobs) {
        PackedTask packed = packer.pack(task, task.getClass(), resources, blobs);
        lastTaskBytes = packed.bytes().length;
        return packed;
    }

    private @Nullable Object run(GridCallable<?> task) throws Exception {
        var blobs = new TaskBlobs();
        Object result = run(pack(task, blobs));
        blobs.kept.forEach(CountedBlob::release);
        return result;
    }

    private @Nullable Object run(PackedTask packed) throws Exception {
        ProgramStateRestorer process = processes.get(packed.code().sha256());
        if (process == null) {
            var domain = new ProtectionDomain(new CodeSource(null, (Certificate[]) null), new Permissions());
            URL[] program = ClassPathResolver.of(getClass().getClassLoader()).toArray(URL[]::new);
            JobJar code = JobJar.unpack(packed.code().sha256(), packed.code().bytes());
            var loader =
                    new JobClassLoader(code, program, domain, new TaskApiClassLoader(new JobSpaceProvider(null)), null);
            process = new ProgramStateRestorer(loader, name -> {
                loads++;
                return Path.of(name);
            });
            processes.put(packed.code().sha256(), process);
        }
        ProgramStateRestorer.OpenedTask opened = process.open(packed.bytes(), tasks++);
        Object result = ((Callable<?>) opened.task()).call();
        String failure = opened.changes(result);
        if (failure != null) {
            failures.add(failure);
        }
        return result;
    }

    static Stream<Object> largeValues() {
        Map<Integer, String> names = new HashMap<>();
        for (int i = 0; i < 100_000; i++) {
            names.put(i, "name " + i);
        }
        return Stream.<Object>of(
                        new byte[6 << 20],
                        new int[30_000],
                        matrix(600, 1000),
                        names,
                        new ConcurrentHashMap<>(names),
                        List.copyOf(names.values()),
                        "text".repeat(200_000),
                        new StringBuilder("text".repeat(2_000_000)),
                        Tree.of(12))
                .map(value -> Named.of(value.getClass().getSimpleName(), value));
    }

    @ParameterizedTest
    @MethodSource("largeValues")
    void submit_sameLargeValueAgain_isNeitherSentNorDeserializedAgain(Object value) throws Exception {
        GridCallable<String> task = () -> value.getClass().getName();
        for (int i = 0; i < 6 && (i < 2 || lastTaskBytes > SMALL_TASK_BYTES); i++) {
            run(task);
        }
        long stored = storedBytes;
        int loaded = loads;

        assertThat(List.of(run(task), run(task))).containsOnly(value.getClass().getName());
        assertThat(lastTaskBytes).isLessThan(SMALL_TASK_BYTES);
        assertThat(storedBytes).isEqualTo(stored);
        assertThat(loads).isEqualTo(loaded);
        assertThat(failures).isEmpty();
    }

    @Test
    void submit_unchangedModel_isNotSerializedAgain() throws Exception {
        var model = new Model();
        GridCallable<Integer> task = () -> model.layers.length;
        run(task);
        Model.WRITTEN.get().clear();

        assertThat(run(task)).isEqualTo(100);
        assertThat(Model.WRITTEN.get()).isEmpty();
    }

    @Test
    void submit_valueChangedBetweenSubmissions_eachTaskSeesItsOwnState() throws Exception {
        double[][] matrix = matrix(600, 1000);
        GridCallable<Double> task = () -> matrix[599][999];
        PackedTask before = pack(task, new TaskBlobs());
        matrix[599][999] = 1;
        PackedTask after = pack(task, new TaskBlobs());

        assertThat(List.of(run(after), run(before), run(after))).containsExactly(1.0, 0.0, 1.0);
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 2_100, 100_000, LARGE})
    void submit_staticArrayUpdatedInPlace_isSeenAtAnySize(int length) throws Exception {
        Statics.weights = new double[length];
        for (int round = 1; round <= 3; round++) {
            Statics.weights[0] = round;
            for (int i = 0; i < 3; i++) {
                assertThat(run(() -> Statics.weights[0])).isEqualTo((double) round);
            }
        }
    }

    @Test
    void submit_oneOfTwoValuesChanges_sendsOnlyThatOne() throws Exception {
        double[] data = new double[2 * LARGE];
        double[] weights = new double[LARGE];
        for (int round = 0; round < 3; round++) {
            weights[0] = round;
            assertThat(run(() -> data[0] + weights[0])).isEqualTo((double) round);
        }

        assertThat(storedBytes).isBetween(5L * LARGE * Double.BYTES, 5L * LARGE * Double.BYTES + 1000);
    }

    @Test
    void submit_sameArrayInNewWrappers_isSentOnce() throws Exception {
        double[] data = new double[LARGE];
        data[2] = 7;
        for (int i = 0; i < 3; i++) {
            var step = new Step(data, i);
            Map<String, Step> wrapper = Map.of("step", step);
            assertThat(run(step)).isEqualTo(data[i]);
            assertThat(run(() -> wrapper.get("step").call())).isEqualTo(data[i]);
        }

        assertThat(storedBytes).isLessThan(LARGE * Double.BYTES + 1000L);
    }

    @Test
    void submit_objectsInSeveralValues_stayOneObject() throws Exception {
        double[][] matrix = matrix(600, 1000);
        double[] row = matrix[7];
        List<double[]> others = new ArrayList<>(Arrays.asList(matrix(600, 1000)));
        others.add(matrix[8]);
        Statics.weights = matrix[9];
        GridCallable<Boolean> task =
                () -> row == matrix[7] && others.get(600) == matrix[8] && Statics.weights == matrix[9];

        assertThat(List.of(run(task), run(task), run(task))).containsOnly(true);
        assertThat(lastTaskBytes).isLessThan(SMALL_TASK_BYTES);
        assertThat(storedBytes).isLessThan(2 * LARGE * Double.BYTES + 20_000L);
    }

    @Test
    void submit_largeFieldsOfThis_sendsOnlyTheUsedOne() throws Exception {
        var office = new Office();

        assertThat(List.of(run(office.task()), run(office.task()))).containsOnly(office.unused.length);
        assertThat(storedBytes).isBetween(1L, LARGE * Double.BYTES + 1000L);
    }

    @Test
    void submit_generatorInALargeValue_givesEachTaskItsOwnNumbers() throws Exception {
        List<Object> model = new ArrayList<>(List.of(new double[LARGE], new Random(1)));
        GridCallable<String> task = () -> "" + ((Random) model.get(1)).nextLong();

        assertThat(List.of(run(task), run(task), run(task))).doesNotHaveDuplicates();
        assertThat(failures).isEmpty();
    }

    @Test
    void close_blobOfAnUnfinishedTask_isDeletedOnlyWithThatTask() {
        double[] data = new double[LARGE];
        var blobs = new TaskBlobs();
        pack(() -> data[0], blobs);

        values.close();
        assertThat(folder).isNotEmptyDirectory();
        blobs.kept.forEach(CountedBlob::release);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void submit_manyValuesThatAreUsedOnce_keepsOnlyAFew() throws Exception {
        for (int i = 0; i < 12; i++) {
            run(new Step(new double[LARGE], i));
        }

        assertThat(folder.toFile().list()).hasSizeBetween(1, 8);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_000_000})
    void run_onlyLaterTasksWrite_failAndNoTaskSeesTheWrites(int length) throws Exception {
        long[] counts = new long[length];
        for (int i = 0; i < 5; i++) {
            int added = i / 2;
            GridCallable<String> task = () -> "saw " + (counts[length - 1] += added);
            assertThat(run(task)).isEqualTo("saw " + added);
            assertThat(failures).hasSize(Math.max(0, i - 1));
        }

        assertThat(failures.get(0)).contains("`counts` (LargeValueRegistryTest.java:");
    }

    @Test
    void run_taskWritesAndThenThrows_theNextTaskDoesNotSeeIt() throws Exception {
        long[] counts = new long[LARGE];
        List<Object> seen = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            boolean throwing = i == 1;
            try {
                seen.add(run(() -> throwing ? ++counts[0] / counts[1] : counts[0]));
            } catch (ArithmeticException expected) {
                seen.add("thrown");
            }
        }

        assertThat(seen).containsExactly(0L, "thrown", 0L);
    }

    @Test
    void run_taskFillsAMapAndReturnsAnObject_fails() throws Exception {
        Map<Integer, String> rest = new ConcurrentHashMap<>();

        run(() -> {
            rest.put(1, "half a line");
            return List.of("a whole line");
        });

        assertThat(failures).singleElement().asString().contains("`rest`");
    }

    @Test
    void run_taskAssignsAStaticNumber_fails() throws Exception {
        run(() -> "number " + ++Statics.counter);

        assertThat(failures).singleElement().asString().contains("the static field `counter`");
    }

    @Test
    void run_taskReturnsTheValueThatItChanged_succeeds() throws Exception {
        int[] numbers = {2, 1};

        run(() -> {
            Arrays.sort(numbers);
            return List.of(numbers);
        });

        assertThat(failures).isEmpty();
    }

    @Test
    void submit_firstTaskWithALargeStaticValue_doesNotCarryIt() throws Exception {
        Statics.weights = new double[10_000];

        assertThat(run(() -> Statics.weights.length)).isEqualTo(10_000);
        assertThat(lastTaskBytes).isLessThan(SMALL_TASK_BYTES);
    }

    @Test
    void submit_objectsWithAFieldNamedLikeAnAddress_areSentOnceAndTheirChangesAreSeen() throws Exception {
        List<Flow> flows =
                new ArrayList<>(Stream.generate(Flow::new).limit(10_000).toList());
        GridCallable<Long> task = () -> flows.get(7).srcAddress + flows.get(7).sizes[0];

        assertThat(List.of(run(task), run(task), run(task))).containsOnly(0L);
        assertThat(lastTaskBytes).isLessThan(SMALL_TASK_BYTES);
        assertThat(loads).isOne();
        flows.get(7).srcAddress = 5;
        assertThat(run(task)).isEqualTo(5L);
    }

    /** Runs three tasks that hold the same model and a block of their own, and checks that both hold one object. */
    private void runWithCommonObject(Object common) throws Exception {
        List<Object> model = new ArrayList<>(Arrays.asList(matrix(1200, 1000)));
        model.add(0, common);
        for (int i = 0; i < 3; i++) {
            List<Object> block = new ArrayList<>(Arrays.asList(matrix(600, 1000)));
            block.add(0, common);
            assertThat(run(() -> model.get(0) == block.get(0) && block.get(0) == common))
                    .isEqualTo(true);
        }
    }

    static Stream<Object> singletons() {
        Comparator<String> byLength = (one, other) -> one.length() - other.length();
        return Stream.of(
                List.of(),
                Stream.empty().toList(),
                Set.of(),
                Map.of(),
                Collections.emptyList(),
                Collections.emptySet(),
                Collections.emptyMap(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalLong.empty(),
                OptionalDouble.empty(),
                byLength);
    }

    @ParameterizedTest
    @MethodSource("singletons")
    void submit_valuesThatShareOnlyASingleton_sendsTheUnchangedOneOnce(Object singleton) throws Exception {
        runWithCommonObject(singleton);

        assertThat(storedBytes).isLessThan(6L * LARGE * Double.BYTES);
    }

    @Test
    void submit_valuesThatShareAnImmutableRecord_keepsItOneObject() throws Exception {
        runWithCommonObject(new Unit("metre"));
    }

    private void map(GridFunction<int[], ?> function, @Nullable BinaryOperator<?> reducer, int count) throws Exception {
        var elements = new PackedValues.Builder();
        for (int i = 0; i < count; i++) {
            elements.add(new int[] {i});
        }
        var batch = new MapBatch(function, reducer, elements.build(), 0, Long.MAX_VALUE);
        run(packer.pack(batch, function.getClass(), resources, new TaskBlobs()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5_000})
    void map_functionChangesOneElement_fails(int count) throws Exception {
        GridFunction<int[], Integer> function = element -> element[0] == count - 1 ? element[0]++ : 0;

        map(function, null, count);
        map(function, null, count);

        assertThat(failures).hasSize(2).allSatisfy(each -> assertThat(each).contains("an element", "`map`"));
    }

    @Test
    void map_functionReturnsOnlyOneOfTheChangedElements_fails() throws Exception {
        map(element -> element[0]++ == 0 ? element : null, null, 10);

        assertThat(failures).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5_000})
    void map_functionReadsOrReturnsTheElementsThatItChanges_succeeds(int count) throws Exception {
        map(element -> element[0], null, count);
        map(element -> element[0] % 7 == 0 && ++element[0] > 0 ? List.of(element) : null, null, count);

        assertThat(failures).isEmpty();
    }

    @Test
    void map_reducerChangesACapturedValue_fails() throws Exception {
        int[] calls = {0};
        BinaryOperator<Integer> reducer = (one, other) -> ++calls[0];

        map(element -> element[0], reducer, 2);

        assertThat(failures).singleElement().asString().contains("reducer");
    }
}
