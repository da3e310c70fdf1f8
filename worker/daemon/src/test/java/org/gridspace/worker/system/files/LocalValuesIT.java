package org.gridspace.worker.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFile;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the large values that reach a worker on the master's machine as files, and other workers on request. */
@Timeout(120)
class LocalValuesIT {
    private static final String STATE = "gridspace.directory";
    private static final String POLICY = "policy/worker.policy";

    // Each kind of value has its own length, by which its file is recognized.
    private static final int BODY = 300_000;
    private static final int BROADCAST = 1_300_000;
    private static final int FILE = 2_300_000;
    private static final int INPUT = 3_300_000;
    private static final int CAPTURED = 5_300_000;
    private static final int RESULT = 4 << 17; // whole parts, which all reach the file
    private static final List<Integer> LENGTHS = List.of(BODY, BROADCAST, FILE, INPUT, CAPTURED);

    @TempDir
    private Path folder;

    private String stateBefore;
    private TestGrid testGrid;
    private Grid grid;

    private static final class BadFileException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final GridFile file;

        BadFileException(GridFile file) {
            this.file = file;
        }
    }

    /** Stops the writing of a result for good. */
    private record Stall() implements Serializable {
        private Object writeReplace() throws InterruptedException {
            new CountDownLatch(1).await();
            return this;
        }
    }

    /** Returns a large result, whose end the first attempt never writes. */
    private record StallsOnce() implements GridCallable<List<Object>> {
        @Override
        public List<Object> call() {
            boolean isFirst = JobSpace.current().restore().isEmpty();
            JobSpace.current().checkpoint(1);
            return isFirst ? List.of(bytes(RESULT), new Stall()) : List.of(bytes(RESULT));
        }
    }

    /** Broadcasts a value to a local worker, and prints what a task has read. Any input then starts a stalling task. */
    static final class Master {
        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads this line
        public static void main(String[] args) throws Exception {
            JobOptions options =
                    JobOptions.builder().lease(Duration.ofSeconds(3)).build();
            try (Grid grid = Grid.connect(args[0]);
                    GridExecutor pool = grid.executor("master", options)) {
                pool.submit(() -> 0).get();
                Supplier<byte[]> value = pool.broadcast(bytes(CAPTURED));
                System.out.println(
                        pool.submit(() -> Arrays.hashCode(value.get())).get());
                if (System.in.read() >= 0) {
                    pool.submit(new StallsOnce()).get();
                }
            }
        }
    }

    @BeforeEach
    void start() throws Exception {
        stateBefore = System.setProperty(STATE, folder.resolve("here").toString());
        testGrid = TestGrid.start();
        grid = testGrid.connect();
    }

    @AfterEach
    void stop() throws Exception {
        try {
            grid.close();
            testGrid.close();
        } finally {
            System.getProperties().compute(STATE, (name, value) -> stateBefore);
        }
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static int hash(int length) {
        return Arrays.hashCode(bytes(length));
    }

    private static int hashOf(Path file) throws IOException {
        return Arrays.hashCode(Files.readAllBytes(file));
    }

    private Path newFile(int length) throws IOException {
        return Files.write(folder.resolve(length + ".bin"), bytes(length));
    }

    private void startWorker(String state) throws IOException {
        startWorker(state, SourceCheckout.file(POLICY), "auto");
    }

    private void startWorker(String state, Path policy, String level) throws IOException {
        testGrid.startWorkers(1, policy, level, List.of("-D" + STATE + "=" + folder.resolve(state)));
    }

    /** Starts a worker that cannot see the job's folder. */
    private void startOtherWorker(boolean isTrusted) throws IOException {
        Path state = Files.createTempDirectory(folder, "there");
        if (isTrusted) {
            Files.copy(folder.resolve("here/local"), state.resolve("local"));
        }
        startWorker(state.toString());
    }

    private void killWorkers() throws InterruptedException {
        for (Process worker : List.copyOf(testGrid.workers())) {
            testGrid.kill(worker);
        }
    }

    /** Returns a job with an input, after an earlier job has shown that the workers are local. */
    private GridExecutor localJob() throws Exception {
        try (GridExecutor first = grid.executor("first")) {
            first.submit(() -> 0).get();
        }
        Path maps = Files.createDirectories(folder.resolve("maps"));
        Files.writeString(maps.resolve("north"), "cold");
        return grid.executor(
                "values",
                JobOptions.builder()
                        .input("data", newFile(INPUT))
                        .input("maps", maps)
                        .build());
    }

    /** Submits a task that holds every kind of value, and returns their hashes in the order of {@link #LENGTHS}. */
    private GridFuture<List<Integer>> submitAllKinds(GridExecutor pool, Supplier<byte[]> broadcast) throws IOException {
        byte[] body = bytes(BODY);
        byte[] captured = bytes(CAPTURED);
        GridFile file = GridFile.of(newFile(FILE));
        return pool.submit(() -> {
            JobSpace space = JobSpace.current();
            if (!Files.readString(space.input("maps").resolve("north")).equals("cold")) {
                throw new IOException("the folder is wrong");
            }
            return List.of(
                    Arrays.hashCode(body),
                    Arrays.hashCode(broadcast.get()),
                    hashOf(file.path()),
                    hashOf(space.input("data")),
                    Arrays.hashCode(captured));
        });
    }

    private static List<Integer> allHashes() {
        return LENGTHS.stream().map(LocalValuesIT::hash).toList();
    }

    private List<Path> jobFiles() {
        return Stream.of(folder.resolve("here/results").toFile().listFiles())
                .flatMap(each ->
                        each.isDirectory() ? Stream.ofNullable(each.listFiles()).flatMap(Stream::of) : Stream.of(each))
                .map(File::toPath)
                .toList();
    }

    private List<Path> filesOf(int length) {
        return jobFiles().stream()
                .filter(file ->
                        file.toFile().length() >= length && file.toFile().length() < length + 2_000)
                .toList();
    }

    /** Returns a further link to the file of a value, whose count of links shows who else still has the file. */
    private Path watch(int length) throws IOException {
        assertThat(filesOf(length)).hasSize(1);
        return Files.createLink(
                folder.resolve("watched-" + length), filesOf(length).getFirst());
    }

    /** Waits for the result of a stalling task, and checks that its file is a buffer of the sandbox process. */
    private Path watchBuffer() throws IOException {
        await().atMost(PATIENCE).until(() -> !filesOf(RESULT).isEmpty());
        Path watched = watch(RESULT);
        assertThat(otherLinks(watched)).isEqualTo(2);
        return watched;
    }

    private static int otherLinks(Path watched) throws IOException {
        return (int) Files.getAttribute(watched, "unix:nlink") - 1;
    }

    private void awaitNoFiles(List<Path> watched) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(folder.resolve("here/results")).isEmptyDirectory();
            for (Path each : watched) {
                assertThat(otherLinks(each)).as("links of %s", each).isZero();
            }
        });
    }

    private boolean isOnHosts(int length) throws IOException {
        try (BlobOutputStream out = BlobClient.referenceOnly()) {
            out.write(bytes(length));
            return testGrid.client().blobClient().renew(out.finish());
        }
    }

    @Test
    void values_withLocalWorkers_areLinked_surviveAKilledWorker_andLeaveNoFile() throws Exception {
        startWorker("here");
        List<Path> watched = new ArrayList<>();
        try (GridExecutor pool = localJob()) {
            Supplier<byte[]> broadcast = pool.broadcast(bytes(BROADCAST));
            watched.add(watch(BROADCAST));
            assertThat(pool.submit(() -> broadcast.get().length).get()).isEqualTo(BROADCAST);
            killWorkers();
            GridFuture<List<Integer>> task = submitAllKinds(pool, broadcast);
            for (int length : List.of(BODY, FILE, INPUT, CAPTURED)) {
                watched.add(watch(length));
            }
            QueuedTaskEntry queued = testGrid.client()
                    .read(new QueuedTaskEntry(), PATIENCE.toMillis())
                    .future()
                    .get()
                    .orElseThrow();
            assertThat(queued.task.length).isLessThan(BODY / 10);
            startWorker("here");

            assertThat(task.get()).isEqualTo(allHashes());
            assertThat(otherLinks(folder.resolve("watched-" + INPUT))).isEqualTo(2);
            assertThat(isOnHosts(INPUT) || isOnHosts(FILE)).isFalse();
            await().atMost(PATIENCE).until(() -> otherLinks(folder.resolve("watched-" + BODY)) == 0);
        }
        awaitNoFiles(watched);
    }

    private record ThroughSubtask(Supplier<byte[]> value) implements GridCallable<Integer> {
        @Override
        public Integer call() throws Exception {
            return JobSpace.current().submit(() -> Arrays.hashCode(value.get())).get();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void values_whenAnotherWorkerJoins_areUploadedOnRequest(boolean isTrusted) throws Exception {
        startWorker("here");
        try (GridExecutor pool = localJob()) {
            killWorkers();
            Supplier<byte[]> broadcast = pool.broadcast(bytes(BROADCAST));
            GridFuture<Integer> parent = pool.submit(new ThroughSubtask(broadcast));
            GridFuture<List<Integer>> task = submitAllKinds(pool, broadcast);
            assertThat(LENGTHS).allSatisfy(length -> assertThat(filesOf(length)).hasSize(1));
            assertThat(isOnHosts(INPUT)).isFalse();
            startOtherWorker(isTrusted);

            assertThat(parent.get()).isEqualTo(hash(BROADCAST));
            assertThat(task.get()).isEqualTo(allHashes());
            assertThat(isOnHosts(INPUT)).isTrue();

            startWorker("here");
            List<GridFuture<List<Integer>>> mixed = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                mixed.add(submitAllKinds(pool, broadcast));
            }
            assertThat(mixed).allSatisfy(each -> assertThat(each.get()).isEqualTo(allHashes()));
            assertThat(filesOf(BODY)).as("later tasks go through the space").isEmpty();
        }
        awaitNoFiles(List.of());
    }

    @Test
    void subtask_onAnotherWorkerThanItsParent_getsTheParentsValues() throws Exception {
        startWorker("here");
        try (GridExecutor pool = localJob()) {
            Supplier<byte[]> broadcast = pool.broadcast(bytes(BROADCAST));
            GridFile file = GridFile.of(newFile(FILE));
            GridFuture<List<Object>> parent = pool.submit(() -> {
                Path input = JobSpace.current().input("data");
                Subtask<List<Object>> subtask = JobSpace.current()
                        .submit(() -> List.of(Arrays.hashCode(broadcast.get()), hashOf(file.path()), file));
                broadcast.get();
                while (otherLinks(input) == 1) { // waiting on the grid would let this worker run the subtask
                    LockSupport.parkNanos(10_000_000);
                }
                return subtask.get();
            });
            Path watched = watch(BROADCAST);
            await().atMost(PATIENCE).until(() -> otherLinks(watched) == 2);
            startOtherWorker(true);
            await().atMost(PATIENCE).until(() -> isOnHosts(FILE));
            watch(INPUT); // the new link lets the parent continue

            assertThat(parent.get()).containsExactly(hash(BROADCAST), hash(FILE), file);
        }
    }

    @Test
    void results_ofLocalRemoteAndUntrustedWorkers_reachTheirOwnTasks() throws Exception {
        startWorker("here");
        startOtherWorker(true);
        startOtherWorker(false);
        try (GridExecutor pool = grid.executor("mixed")) {
            for (int length : List.of(RESULT, QueuedTaskEntry.MAX_BYTES)) {
                Set<String> workers = new HashSet<>();
                while (workers.size() < 3) {
                    Map<Integer, GridFuture<byte[]>> round = new HashMap<>();
                    for (int i = 0; i < 6; i++) {
                        int own = ++length;
                        round.put(own, pool.submit(() -> bytes(own)));
                    }
                    for (var each : round.entrySet()) {
                        assertThat(Arrays.hashCode(each.getValue().get())).isEqualTo(hash(each.getKey()));
                        workers.add(each.getValue().worker().orElseThrow());
                    }
                }
            }
        }
        awaitNoFiles(List.of());
    }

    @Test
    void result_whoseWorkerIsKilledWhileItIsWritten_isComputedAgain_andLeavesNoFile() throws Exception {
        startWorker("here");
        Path watched;
        try (GridExecutor pool = grid.executor("stalled")) {
            GridFuture<List<Object>> task = pool.submit(new StallsOnce());
            watched = watchBuffer();
            killWorkers();
            await().atMost(PATIENCE).until(() -> otherLinks(watched) == 1);
            startWorker("here");

            assertThat(task.get()).containsExactly((Object) bytes(RESULT));
        }
        awaitNoFiles(List.of(watched));
    }

    @Test
    void untrustedTask_thatKnowsTheValueOfAnotherJob_cannotReadIt() throws Exception {
        startWorker("here");
        try (GridExecutor pool = localJob()) {
            Supplier<GridFile> held = pool.broadcast(GridFile.of(newFile(FILE)));
            String name =
                    pool.submit(() -> held.get().content().blob() + "/f/copy").get();
            GridCallable<Integer> reading = () -> hashOf(JobSpace.current().input(name));
            assertThat(pool.submit(reading).get()).isEqualTo(hash(FILE));
            String original = filesOf(FILE).getFirst().toString();

            System.setProperty(STATE, folder.resolve("stranger").toString());
            try (Grid strangers = testGrid.connect();
                    GridExecutor stranger = strangers.executor(
                            "stranger",
                            JobOptions.builder().input("own", newFile(BODY)).build())) {
                assertThatThrownBy(stranger.submit(reading)::get).hasMessageContaining("no such value");
                assertThat(stranger.submit(() -> new File(original).canRead()).get())
                        .isFalse();
                assertThat(stranger.submit(() -> {
                                    Path inputs = JobSpace.current()
                                            .input("own")
                                            .getParent()
                                            .getParent();
                                    return inputs.toFile().list();
                                })
                                .get())
                        .isNull();
            }
            Reference.reachabilityFence(held);
        }
    }

    private static boolean tryToChange(Path file) {
        try {
            file.toFile().setWritable(true);
            Files.write(file, new byte[] {1}, StandardOpenOption.CREATE);
            return true;
        } catch (IOException | SecurityException e) {
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void task_atAnyLevel_changesNoValue_andGetsNoneOfAnotherJob(SandboxLevel level) throws Exception {
        startWorker("here", SourceCheckout.file(POLICY), level.toString());
        try (GridExecutor pool = localJob();
                GridExecutor other = grid.executor("other")) {
            boolean hasWritten = pool.submit(() -> {
                        Path input = JobSpace.current().input("data");
                        return tryToChange(input) | tryToChange(input.resolveSibling("beyond the limits"));
                    })
                    .get();

            assertThat(hasWritten && level.isolated()).isFalse();
            assertThat(pool.submit(() -> hashOf(JobSpace.current().input("data")))
                            .get())
                    .isEqualTo(hash(INPUT));
            assertThat(otherLinks(watch(INPUT)))
                    .as("without isolation, tasks get a copy")
                    .isEqualTo(level.isolated() ? 2 : 1);

            Supplier<GridFile> held = pool.broadcast(GridFile.of(newFile(FILE)));
            String name =
                    pool.submit(() -> held.get().content().blob() + "/f/copy").get();
            assertThat(pool.submit(() -> hashOf(JobSpace.current().input(name))).get())
                    .isEqualTo(hash(FILE));
            assertThatThrownBy(other.submit(() -> hashOf(JobSpace.current().input(name)))::get)
                    .hasMessageContaining("no such value");
            Reference.reachabilityFence(held);
        }
    }

    @Test
    void value_thatAnotherProgramHasChanged_failsItsTasks() throws Exception {
        startWorker("here");
        try (GridExecutor pool = localJob()) {
            GridCallable<Integer> reading = () -> hashOf(JobSpace.current().input("data"));
            assertThat(pool.submit(reading).get()).isEqualTo(hash(INPUT));

            assertThat(tryToChange(filesOf(INPUT).getFirst())).isTrue();

            assertThatThrownBy(pool.submit(reading)::get).hasMessageContainingAll("input data", "changed", "again");
        }
    }

    private Process startMaster(String limit) throws IOException {
        List<String> options = List.of(
                "-D" + STATE + "=" + folder.resolve("here"),
                "-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("tmp")));
        ProcessBuilder master = TestGrid.command(options, Master.class, testGrid.uri());
        master.command().addAll(0, List.of("sh", "-c", "ulimit -f " + limit + "; exec \"$@\"", "sh"));
        return master.redirectError(folder.resolve("master.err").toFile()).start();
    }

    @Test
    void master_thatIsKilled_leavesNoFile() throws Exception {
        startWorker("here");
        Process master = startMaster("unlimited");
        List<Path> watched = new ArrayList<>();
        try {
            assertThat(TestGrid.firstLine(master)).isEqualTo("" + hash(CAPTURED));
            watched.add(watch(CAPTURED));
            assertThat(otherLinks(watched.getFirst())).isEqualTo(2);
            master.getOutputStream().write(1);
            master.getOutputStream().flush();
            watched.add(watchBuffer());
        } finally {
            master.destroyForcibly().waitFor();
        }

        awaitNoFiles(watched);
        assertThat(folder.resolve("tmp")).isEmptyDirectory();
    }

    /** A limit on the size of files makes a write fail halfway, as a full disk does. */
    @Test
    void master_thatCannotWriteAValue_uploadsIt() throws Exception {
        startWorker("here");
        Process master = startMaster("2048");
        try {
            assertThat(TestGrid.firstLine(master)).isEqualTo("" + hash(CAPTURED));
            assertThat(jobFiles()).noneMatch(file -> file.toFile().length() >= 1 << 20);
            master.getOutputStream().close();
            assertThat(master.waitFor()).isZero();
        } finally {
            master.destroyForcibly();
        }
        awaitNoFiles(List.of());
    }

    @Test
    void file_underATightPolicy_countsTowardNoLimit_andComesBackAsItself() throws Exception {
        String limits = Stream.of("scratch", "file-size", "result", "result-files")
                .map(name -> "permission org.gridspace.policy.ResourcePermission \"" + name + "\", \"1m\";")
                .collect(Collectors.joining());
        startWorker("here", Files.writeString(folder.resolve("tight.policy"), "grant {" + limits + "};"), "auto");
        try (GridExecutor pool = localJob()) {
            GridFile file = GridFile.of(newFile(FILE));

            List<Object> result = pool.submit(() -> List.<Object>of(hashOf(file.path()), file))
                    .get();

            assertThat(result).containsExactly(hash(FILE), file);
            assertThat(((GridFile) result.get(1)).path()).isEqualTo(file.path());
            assertThatThrownBy(pool.submit(() -> {
                        throw new BadFileException(file);
                    })::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            BadFileException.class,
                            thrown -> assertThat(thrown.file).isEqualTo(file));
            GridFile made = pool.submit(() -> GridFile.write("made", out -> out.write(new byte[500_000])))
                    .get();
            assertThat(pool.submit(() -> made).get()).isEqualTo(made);
        }
    }
}
