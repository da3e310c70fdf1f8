package org.gridspace.local.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.net.MulticastSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.xml.parsers.DocumentBuilderFactory;
import org.gridspace.client.Query;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Outcome;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.local.cache.CacheRuns.Program;
import org.gridspace.local.cache.CacheRuns.Run;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFile;
import org.gridspace.task.JobSpace;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.testkit.SmallClassPath;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests which results a second run reuses, and that they are those of an undisturbed run. */
@ExtendWith(SmallClassPath.class)
class ResultReuseTest {
    private static Grid grid;

    @TempDir
    private Path folder;

    private CacheRuns runs;

    private enum Color {
        RED,
        GREEN,
        BLUE
    }

    private record Item(String name, Set<Color> colors, int[] weights) {}

    private record Measured(GridFile source, GridFile copy) {}

    @BeforeAll
    static void start() {
        SmallClassPath.keepOnlyTheClient(); // each job digests the class path
        grid = Grid.inProcess();
    }

    @AfterAll
    static void stop() {
        grid.close();
    }

    @BeforeEach
    void createCache() throws IOException {
        runs = new CacheRuns(folder);
    }

    private static <T> T uncached(Program<T> program) throws Exception {
        try (GridExecutor pool = grid.executor("uncached")) {
            return program.run(pool);
        }
    }

    private static List<Integer> numbers(int count) {
        return new ArrayList<>(IntStream.range(0, count).boxed().toList());
    }

    private static Program<List<Long>> squares(List<Integer> numbers) {
        return pool -> pool.map(numbers.stream(), n -> (long) n * n).toList();
    }

    @Test
    void toList_withElementsAddedAnywhere_computesOnlyThose() throws Exception {
        List<Integer> numbers = numbers(10_000);
        assertThat(runs.run(grid, squares(numbers)).computed()).isEqualTo(10_000);
        var random = new Random(1);
        IntStream.range(0, 100).forEach(i -> numbers.add(random.nextInt(numbers.size()), 20_000 + i));

        Run<List<Long>> added = runs.run(grid, squares(numbers));
        Collections.shuffle(numbers, random);
        Run<List<Long>> shuffled = runs.run(grid, squares(numbers));

        assertThat(added.printed()).contains("[cached] 10,000 results reused, 100 computed");
        assertThat(shuffled.computed()).isZero();
        assertThat(shuffled.value()).isEqualTo(uncached(squares(numbers)));
    }

    @Test
    void map_withReusedElements_publishesTheirNumber() throws Exception {
        runs.run(grid, squares(numbers(30)));

        runs.run(grid, pool -> {
            List<Long> all = squares(numbers(40)).run(pool);
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                try (var entries = grid.typedSpace().contents(Query.like(JobDetailsEntry.template(pool.jobId())))) {
                    assertThat(entries.flatMap(entry -> JobNames.of(entry).stream())
                                    .map(JobNames::reused)
                                    .toList())
                            .contains(30L);
                }
            });
            return all;
        });
    }

    private static Program<List<String>> describing(int[] shared, int count) {
        return pool -> pool
                .map(
                        IntStream.range(0, count)
                                .mapToObj(i -> new Item("item " + i, new HashSet<>(List.of(Color.values())), shared)),
                        item -> item.name() + item.colors().size() + item.weights()[0])
                .stream()
                .toList();
    }

    @Test
    void stream_ofObjectsThatShareALargeArray_noticesItsChange() throws Exception {
        int[] shared = new int[1 << 20];
        runs.run(grid, describing(shared, 500));

        Run<List<String>> more = runs.run(grid, describing(shared, 600));
        Run<List<String>> changed = runs.run(grid, pool -> {
            describing(shared, 100).run(pool);
            shared[0] = 7;
            return describing(shared, 600).run(pool);
        });

        assertThat(more.printed()).contains("500 results reused, 100 computed");
        assertThat(changed.value()).hasSize(600).allMatch(text -> text.endsWith("37"));
    }

    private static Program<String> reducing(List<Integer> numbers) {
        return pool -> pool.map(numbers.stream(), n -> n + " ").reduce("", String::concat);
    }

    private static Program<List<Integer>> collecting(List<Integer> numbers) {
        return pool -> pool.map(numbers.stream(), n -> n + 1).collect(Collectors.toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100, Integer.MAX_VALUE})
    void reduceAndCollect_afterAPartialRun_computeOnlyTheRest(int distinct) throws Exception {
        List<Integer> all = new Random(2).ints(9_000, 0, distinct).boxed().toList();
        for (Function<List<Integer>, Program<?>> program :
                List.<Function<List<Integer>, Program<?>>>of(ResultReuseTest::reducing, ResultReuseTest::collecting)) {
            runs.run(grid, program.apply(all.subList(0, 6_000)));

            Run<?> rest = runs.run(grid, program.apply(all));

            assertThat(rest.value()).isEqualTo(uncached(program.apply(all)));
            assertThat(rest.printed()).contains("6,000 results reused, 3,000 computed");
        }
    }

    @Test
    void reduce_afterRandomEditsOfTheSource_isRight() throws Exception {
        List<Integer> numbers = numbers(5_000);
        runs.run(grid, reducing(numbers));
        numbers.add(0, -1);
        assertThat(runs.run(grid, reducing(numbers)).printed()).contains("5,000 results reused, 1 computed");
        var random = new Random(3);
        for (int i = 0; i < 5; i++) {
            numbers.remove(random.nextInt(numbers.size()));
            numbers.add(random.nextInt(numbers.size()), random.nextInt(5_000));
            Collections.swap(numbers, random.nextInt(numbers.size()), random.nextInt(numbers.size()));

            assertThat(runs.run(grid, reducing(numbers)).value()).isEqualTo(uncached(reducing(numbers)));
        }
    }

    private static Program<List<Double>> unseeded(int count) {
        return pool -> {
            List<GridFuture<Double>> futures = Stream.generate(() -> pool.submit(() -> Math.random()))
                    .limit(count)
                    .toList();
            List<Double> mapped = pool.map(Collections.nCopies(count, "trial").stream(), trial -> Math.random())
                    .toList();
            return Stream.concat(futures.stream().map(GridFuture::join), mapped.stream())
                    .toList();
        };
    }

    @Test
    void equalTasks_withUnseededNumbers_keepTheirOwnResults() throws Exception {
        runs.run(grid, unseeded(400));

        Run<List<Double>> whole = runs.run(grid, unseeded(1_000));
        Run<List<Double>> twice = runs.run(
                grid,
                pool -> Stream.concat(unseeded(1_000).run(pool).stream(), unseeded(1_000).run(pool).stream())
                        .toList());

        assertThat(whole.reused()).isEqualTo(800);
        assertThat(new HashSet<>(twice.value())).hasSize(4_000);
        assertThat(twice.value().subList(0, 2_000)).isEqualTo(whole.value());
    }

    private static Program<List<Long>> seeded(int count) {
        return pool -> {
            var ofTasks = new Random(4);
            var ofMapping = new Random(5);
            List<Long> all = new ArrayList<>();
            for (int i = 0; i < count / 10; i++) {
                all.add(pool.submit(() -> ofTasks.nextLong()).get());
            }
            all.addAll(
                    pool.map(numbers(count).stream(), n -> ofMapping.nextLong()).toList());
            all.addAll(pool.map(numbers(count).stream().map(SplittableRandom::new), own -> own.nextLong())
                    .toList());
            return all;
        };
    }

    @Test
    void seededNumbers_afterAPartialRun_areThoseOfAnUndisturbedRun() throws Exception {
        runs.run(grid, seeded(100));

        Run<List<Long>> rest = runs.run(grid, seeded(400));

        assertThat(rest.value()).isEqualTo(uncached(seeded(400)));
        assertThat(rest.reused()).isEqualTo(210);
        assertThat(runs.run(grid, seeded(400)).computed()).isZero();
    }

    private static Program<List<Integer>> numbered(int others, int count) {
        return pool -> {
            numbers(others).forEach(n -> pool.submit(() -> n).join());
            return numbers(count).stream()
                    .map(n -> pool.submit(() -> JobSpace.current().taskNumber()).join())
                    .toList();
        };
    }

    @Test
    void taskNumber_isPartOfTheKey_andReusedTasksTakeOne() throws Exception {
        runs.run(grid, numbered(2, 3));

        Run<List<Integer>> shifted = runs.run(grid, numbered(3, 4));

        assertThat(shifted.value()).containsExactly(3, 4, 5, 6);
        assertThat(shifted.reused()).isEqualTo(4);
    }

    private static Program<List<Outcome<Integer>>> dividing() {
        return pool -> pool.map(numbers(100).stream(), n -> 100 / (n % 10))
                .batch(20)
                .outcomes()
                .toList();
    }

    @Test
    void failures_runAgain_butNotTheirNeighbors() throws Exception {
        runs.run(grid, dividing());

        Run<List<Outcome<Integer>>> again = runs.run(grid, dividing());

        assertThat(again.reused()).isEqualTo(90);
        assertThat(again.value())
                .allMatch(each -> each.index() % 10 == 0
                        ? each.failure() instanceof ArithmeticException
                        : each.value() == 100 / (each.index() % 10));
    }

    private static Program<Boolean> copying(Path from) {
        return pool -> {
            List<GridFile> sources = GridFile.list(from, "*").toList();
            List<Measured> results = pool.map(
                            sources.stream(),
                            file -> new Measured(
                                    file,
                                    GridFile.write("copy", out -> file.open().transferTo(out))))
                    .toList();
            assertThat(results).map(Measured::source).isEqualTo(sources);
            assertThat(results)
                    .allSatisfy(each -> assertThat(each.copy().path())
                            .hasSameBinaryContentAs(from.resolve(each.source().name())));
            return Arrays.equals(pool.submit(() -> bytes(9 << 20)).get(), bytes(9 << 20));
        };
    }

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    private Path sources() throws IOException {
        Path from = Files.createDirectory(folder.resolve("sources"));
        Files.write(from.resolve("small"), bytes(10));
        Files.write(from.resolve("large"), bytes(400_000));
        return from;
    }

    @Test
    void filesAndLargeResults_areRestored() throws Exception {
        Path from = sources();
        runs.run(grid, copying(from));
        Files.setLastModifiedTime(from.resolve("large"), FileTime.fromMillis(0));

        Run<Boolean> again = runs.run(grid, copying(from));

        assertThat(again.value()).isTrue();
        assertThat(again.printed()).contains("3 results reused, 0 computed");
    }

    @Test
    void damagedCache_givesOnlyMisses() throws Exception {
        Path from = sources();
        Program<Object> program = pool -> List.of(
                copying(from).run(pool),
                squares(numbers(300)).run(pool),
                reducing(numbers(300)).run(pool));
        Object expected = runs.run(grid, program).value();
        var random = new Random(6);
        for (int round = 0; round < 9; round++) {
            CacheRuns damaged = runs.copy();
            for (Path file : damaged.files()) {
                boolean isLog = file.endsWith("results");
                try (var content = new RandomAccessFile(file.toFile(), "rw")) {
                    long position = random.nextLong(content.length());
                    if (round % 3 == 0 && isLog) {
                        content.setLength(position);
                    } else if (round % 3 == 1 == isLog) {
                        content.seek(position);
                        int old = content.read();
                        content.seek(position);
                        content.write(old ^ 1 << random.nextInt(8));
                    }
                }
            }

            Run<Object> again = damaged.run(grid, program);

            assertThat(again.value()).isEqualTo(expected);
            assertThat(again.computed()).isPositive();
        }
    }

    @Test
    @SetSystemProperty(key = "gridspace.cache.max-size", value = "100k")
    void fullCache_evictsOlderRuns_andThenWarnsOnce() throws Exception {
        runs.run(grid, pool -> pool.submit(() -> bytes(60_000)).get());

        Run<Integer> full = runs.run(
                grid,
                pool -> numbers(5).stream()
                        .mapToInt(n -> pool.submit(() -> bytes(60_001 + n)).join().length)
                        .sum());

        assertThat(full.value()).isEqualTo(300_015);
        assertThat(full.printed()).containsOnlyOnce("raise gridspace.cache.max-size");
        assertThat(runs.files().stream()
                        .mapToLong(file -> file.toFile().length())
                        .sum())
                .isBetween(60_000L, 102_400L);
    }

    @Test
    @SetSystemProperty(key = "gridspace.cache.max-size", value = "100k")
    void resultLargerThanTheCache_evictsNothing() throws Exception {
        CacheRuns.Program<byte[]> small =
                pool -> pool.submit(() -> bytes(60_000)).get();
        runs.run(grid, small);

        assertThat(runs.run(grid, pool -> pool.submit(() -> bytes(200_000)).get())
                        .printed())
                .contains("raise gridspace.cache.max-size");
        assertThat(runs.run(grid, small).reused()).isOne();
    }

    @Test
    @SetSystemProperty(key = "gridspace.cache.max-size", value = "100k")
    void resultOfMostOfTheCache_evictsEnoughToBeStored() throws Exception {
        CacheRuns.Program<byte[]> large =
                pool -> pool.submit(() -> bytes(80_000)).get();
        runs.run(grid, pool -> pool.submit(() -> bytes(30_000)).get());
        runs.run(grid, large);

        assertThat(runs.run(grid, large).reused()).isOne();
    }

    @Test
    void tasksThatReachOtherData_areCachedOnlyIfTheJobVouchesForIt() throws Exception {
        String name = Files.writeString(folder.resolve("data"), "old").toString();
        Program<String> reading =
                pool -> pool.submit(() -> Files.readString(Path.of(name))).get();
        JobOptions vouching = JobOptions.builder().cache("test", "monday").build();
        runs.run(grid, reading);
        runs.run(grid, vouching, reading);
        Files.writeString(Path.of(name), "new");

        Run<String> plain = runs.run(grid, reading);

        assertThat(plain.value()).isEqualTo("new");
        assertThat(plain.printed()).containsOnlyOnce("opens files by name (with Path.of)");
        assertThat(runs.run(grid, vouching, reading).value()).isEqualTo("old");
        assertThat(runs.run(grid, JobOptions.builder().cache("test", "tuesday").build(), reading)
                        .value())
                .isEqualTo("new");
    }

    private interface Database {
        Connection getConnection() throws SQLException;
    }

    private interface Pool extends DataSource {}

    private abstract static class Both implements Database, DataSource {}

    private static final class Folder extends File {
        private static final long serialVersionUID = 1L;

        Folder(File parent) {
            super(parent, "inner");
        }
    }

    private static final class Text extends PrintWriter {
        Text(String start) {
            super(new StringWriter().append(start));
        }
    }

    /** Returns nothing, so that a task can contain a call without making it. */
    private static <T> Optional<T> none(Class<T> type) {
        return Optional.ofNullable(type.cast(null));
    }

    private String printedFor(GridCallable<?> task) throws Exception {
        return runs.run(grid, pool -> pool.submit(task).get()).printed();
    }

    @Test
    void outsideCall_throughASubtype_isNotCached() throws Exception {
        File parent = folder.toFile();

        assertThat(printedFor(() ->
                        none(Pool.class).isPresent() && none(Pool.class).get().getConnection() == null))
                .contains("opens connections (with ResultReuseTest$Pool.getConnection)");
        assertThat(printedFor(() -> none(Both.class).isPresent()
                        && none(Database.class).get().getConnection() == null))
                .contains("opens connections (with ResultReuseTest$Database.getConnection)");
        assertThat(printedFor(() -> new Folder(parent).getParentFile().getName()))
                .contains("opens files by name");
        assertThat(printedFor(() -> none(Pool.class).isPresent() && new MulticastSocket().isBound()))
                .contains("opens connections (with new MulticastSocket)");
        assertThat(printedFor(() -> new Text("no file").checkError())).doesNotContain("opens");
    }

    @Test
    void outsideCall_thatIsTheFunctionItself_isNotCached() throws Exception {
        Run<?> run = runs.run(grid, pool -> pool.map(Stream.of("a"), File::new).toList());

        assertThat(run.printed()).contains("opens files by name (with new File)");
    }

    private static String rootOf(String xmlFile) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(xmlFile)
                .getDocumentElement()
                .getTagName();
    }

    @Test
    void fileThatALibraryOpens_countsIfAStringAmongTheValuesNamesIt() throws Exception {
        Path file = folder.resolve("data.xml");
        String name = file.toString();
        String uri = file.toUri().toString();
        var nested = Map.of("items", List.of(new Item(name, Set.of(), new int[0])));
        List<String> many = Stream.concat(numbers(2_000).stream().map(n -> "word " + n), Stream.of(name))
                .toList();
        List<String> relative = many.stream()
                .map(each -> each.replace(
                        name, Path.of("").toAbsolutePath().relativize(file).toString()))
                .toList();
        Program<List<String>> reading = pool -> List.of(
                pool.submit(() -> rootOf(name)).get(),
                pool.submit(() -> rootOf(uri)).get(),
                pool.submit(() -> rootOf(nested.get("items").get(0).name())).get(),
                pool.submit(() -> rootOf(many.get(2_000))).get(),
                pool.map(relative.stream(), each -> each.startsWith("word") ? "" : rootOf(each))
                        .toList()
                        .get(2_000));
        Files.writeString(file, "<old/>");
        runs.run(grid, reading);
        assertThat(runs.run(grid, reading).computed()).isZero();
        Files.writeString(file, "<newer/>");

        Run<List<String>> changed = runs.run(grid, reading);

        assertThat(changed.value()).containsOnly("newer");
        assertThat(changed.reused()).isEqualTo(2_000);
    }

    @Test
    void taskThatLeavesItsFolder_alwaysRuns() throws Exception {
        Path inner = Files.createDirectory(folder.resolve("inner"));
        Program<String> reading = pool ->
                pool.submit(() -> Files.readString(inner.resolve("../outer"))).get();
        Files.writeString(folder.resolve("outer"), "old");
        runs.run(grid, reading);
        Files.writeString(folder.resolve("outer"), "new");

        assertThat(runs.run(grid, reading).value()).isEqualTo("new");
    }

    @Test
    void tasksWithSharedState_alwaysRun() throws Exception {
        GridAtomicLong counter = grid.atomicLong("counter");
        Program<Long> counting =
                pool -> pool.submit(() -> counter.incrementAndGet()).get();
        runs.run(grid, counting);

        Run<Long> again = runs.run(grid, counting);

        assertThat(again.value()).isEqualTo(2);
        assertThat(again.printed()).contains("uses shared objects");
    }

    @Test
    void taskThatWritesACapturedPath_runsAgainWhenTheFileIsGone() throws Exception {
        Path output = folder.resolve("output");
        Program<Path> writing =
                pool -> pool.submit(() -> Files.writeString(output, "made")).get();
        runs.run(grid, writing);
        assertThat(runs.run(grid, writing).reused()).isOne();
        Files.delete(output);

        assertThat(runs.run(grid, writing).value()).hasContent("made");
    }
}
