package org.gridspace.local.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests files as values, with tasks in sandbox processes and in this process. */
class GridFileIT {
    private static final int LARGE = 3_000_000;
    private static final List<Integer> SIZES = List.of(0, 10, 100_000, LARGE);

    private static Map<String, Grid> grids;
    private static GridFile ofField;

    @TempDir
    private Path folder;

    private record Pair(GridFile file, long length) {}

    private static final class ConversionException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final GridFile input;
        private final GridFile output;

        ConversionException(GridFile input) {
            this.input = input;
            this.output = GridFile.write("output", out -> out.write(noise((int) input.size() + 1)));
        }
    }

    @BeforeAll
    static void start() {
        grids = Map.of("local", Grid.local(2), "in process", Grid.inProcess());
    }

    @AfterAll
    static void stop() {
        grids.values().forEach(Grid::close);
    }

    static Stream<String> kinds() {
        return Stream.of("local", "in process");
    }

    private static GridExecutor executor(String kind) {
        return grids.get(kind)
                .executor("files", JobOptions.builder().failOnWarnings().build());
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static byte[] bytesOf(GridFile file) throws IOException {
        try (InputStream in = file.open()) {
            return in.readAllBytes();
        }
    }

    private Path write(String name, byte[] bytes) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.write(folder.resolve(name), bytes);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void map_filesOfEverySize_comeBackAndOutliveTheJob(String kind) throws Exception {
        for (int size : SIZES) {
            write("in/sub folder/" + size + ".bin", noise(size));
        }
        List<GridFile> copies;
        try (GridExecutor pool = executor(kind)) {
            copies = pool.map(GridFile.list(folder.resolve("in"), "**.bin"), file -> {
                        Path out = GridFile.tempFolder().resolve("out");
                        assertThat(file.name())
                                .endsWith(file.path().getFileName().toString());
                        Files.write(out, Files.readAllBytes(file.path()));
                        GridFile copy = GridFile.of(out).named(file.name());
                        Files.writeString(out, "overwritten");
                        return copy;
                    })
                    .toList();
        }

        copies.forEach(copy -> copy.saveIn(folder.resolve("out")));

        assertThat(copies).extracting(GridFile::size).containsExactlyInAnyOrder(0L, 10L, 100_000L, (long) LARGE);
        for (int size : SIZES) {
            assertThat(folder.resolve("out/sub folder/" + size + ".bin")).hasBinaryContent(noise(size));
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void returnedFile_passedOnAndReturnedAgain_keepsItsContent(String kind) throws Exception {
        try (GridExecutor pool = executor(kind)) {
            Stream<GridFile> made =
                    pool.map(SIZES, size -> GridFile.write("f", out -> out.write(noise(size)))).stream();
            List<Pair> pairs =
                    pool.map(made, file -> new Pair(file, bytesOf(file).length)).toList();

            for (Pair pair : pairs) {
                assertThat(bytesOf(pair.file())).isEqualTo(noise((int) pair.length()));
            }
            GridFile large = pairs.get(3).file();
            Path copy = large.path();
            large.release();
            assertThat(copy).doesNotExist();
            assertThatThrownBy(() -> pool.submit(() -> large.size())).hasMessageContaining("released");
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void file_inALoopAStaticFieldABroadcastOrALargeValue_reachesEveryTask(String kind) throws Exception {
        GridFile file = GridFile.of(write("model.bin", noise(LARGE)));
        ofField = GridFile.range(folder.resolve("model.bin"), 5, 1_000_000);
        List<Object> large = List.of(noise(5_000_000), GridFile.of(write("other.bin", noise(LARGE + 1))));
        int expected = Arrays.hashCode(noise(LARGE));
        try (GridExecutor pool = executor(kind)) {
            Supplier<GridFile> shared = pool.broadcast(file);
            for (int round = 0; round < 3; round++) {
                assertThat(pool.submit(() -> List.of(
                                        Arrays.hashCode(bytesOf(file)),
                                        Arrays.hashCode(bytesOf(shared.get())),
                                        (int) Files.size(ofField.path()),
                                        bytesOf((GridFile) large.get(1)).length))
                                .get())
                        .containsExactly(expected, expected, 1_000_000, LARGE + 1);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void folder_inBothDirections_keepsItsProgramsExecutable(String kind) throws Exception {
        write("tools/data/a.txt", noise(20));
        write("tools/run.sh", noise(5)).toFile().setExecutable(true);
        GridFile tools = GridFile.of(folder.resolve("tools"));
        try (GridExecutor pool = executor(kind)) {
            GridFile returned = pool.submit(() -> {
                        Path copy = tools.saveAs(GridFile.tempFolder().resolve("tools"));
                        Files.writeString(copy.resolve("new.txt"), "new");
                        return GridFile.of(copy);
                    })
                    .get();

            Path saved = returned.saveIn(folder.resolve("tools/.././out"));

            assertThat(returned.size()).isEqualTo(28);
            assertThat(saved.resolve("run.sh")).isExecutable();
            assertThat(saved.resolve("data/a.txt")).hasBinaryContent(noise(20));
            assertThat(returned.path().resolve("new.txt")).hasContent("new");
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void privateFiles_ofATask_stayPrivate(String kind) throws Exception {
        try (GridExecutor pool = executor(kind)) {
            pool.submit(() -> {
                        Path made = GridFile.tempFolder();
                        Files.createFile(made.resolve("open"));
                        Path key = Files.createFile(made.resolve("key"), Os.mode(made, "rw-------"));
                        return List.of(GridFile.of(made).named("all"), GridFile.of(key));
                    })
                    .get()
                    .forEach(file -> file.saveIn(folder));
        }

        assertThat(Os.hasAtMostPermissions(folder.resolve("key"), "rw-------")).isTrue();
        assertThat(Os.hasAtMostPermissions(folder.resolve("all/key"), "rw-------"))
                .isTrue();
        Path usual = write("usual/file", noise(1));
        assertThat(Files.getPosixFilePermissions(folder.resolve("all/open")))
                .isEqualTo(Files.getPosixFilePermissions(usual));
        assertThat(Files.getPosixFilePermissions(folder.resolve("all")))
                .isEqualTo(Files.getPosixFilePermissions(usual.getParent()));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void tempFolder_ofAnElement_isGoneBeforeTheNextOne(String kind) {
        var options = JobOptions.builder().allowLocalChanges().build();
        try (GridExecutor pool = grids.get(kind).executor("elements", options)) {
            Path[] last = new Path[1];
            List<Boolean> wasGone = pool.map(IntStream.range(0, 6).boxed(), n -> {
                        boolean isGone = last[0] == null || !last[0].toFile().exists();
                        last[0] = GridFile.tempFolder();
                        Files.writeString(last[0].resolve("a"), "text");
                        return isGone;
                    })
                    .batch(6)
                    .toList();

            assertThat(wasGone).containsOnly(true);
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void returnedFile_thatTheProgramDrops_isDeleted(String kind) throws Exception {
        try (GridExecutor pool = executor(kind)) {
            File spool = GridFile.tempFolder().getParent().toFile();
            int size = LARGE + 7;
            BooleanSupplier isSpooled = () -> Stream.of(spool.listFiles()).anyMatch(file -> file.length() == size);
            List<GridFile> held =
                    new ArrayList<>(pool.map(List.of(size), n -> GridFile.write("f", out -> out.write(noise(n))))
                            .toList());
            assertThat(isSpooled.getAsBoolean()).isTrue();

            held.clear();

            await().atMost(Duration.ofSeconds(20)).until(() -> {
                System.gc();
                return !isSpooled.getAsBoolean();
            });
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void submit_fileThatHasChanged_isRefusedByName(String kind) throws Exception {
        GridFile file = GridFile.of(write("log.txt", noise(10)));
        write("log.txt", noise(11));
        try (GridExecutor pool = executor(kind)) {
            assertThatThrownBy(() -> pool.submit(() -> file.size())).hasMessageContainingAll("log.txt", "has changed");
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void returnedFile_withTheBytesOfAnInput_isIndependentOfIt(String kind) throws Exception {
        GridFile input = GridFile.of(write("a.bin", noise(LARGE)));
        try (GridExecutor pool = executor(kind)) {
            GridFile copy = pool.submit(() -> GridFile.of(input.path())).get();
            write("a.bin", noise(5));

            assertThat(bytesOf(copy)).isEqualTo(noise(LARGE));
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void path_ofALargeProgram_canBeExecuted(String kind) throws Exception {
        write("tool", noise(LARGE)).toFile().setExecutable(true);
        GridFile tool = GridFile.of(folder.resolve("tool"));
        try (GridExecutor pool = executor(kind)) {
            assertThat(pool.submit(() ->
                                    Files.getPosixFilePermissions(tool.path()).toString())
                            .get())
                    .contains("OWNER_EXECUTE");
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void path_ofASmallReturnedFile_isOneCopyUntilItIsReleased(String kind) throws Exception {
        try (GridExecutor pool = executor(kind)) {
            GridFile small = pool.submit(() -> GridFile.write("f", out -> out.write('a')))
                    .get();
            Path copy = small.path();

            assertThat(small.path()).isEqualTo(copy).hasContent("a");
            small.release();
            assertThat(copy).doesNotExist();
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void exception_withFilesOfEverySize_keepsItsClassAndTheirContent(String kind) throws Exception {
        try (GridExecutor pool = executor(kind)) {
            for (int size : List.of(10, 65_000, 200_000, 1_000_000, 2 * LARGE)) {
                GridFile input = GridFile.of(write(size + ".bin", noise(size)));

                assertThatThrownBy(pool.submit(() -> {
                            throw new ConversionException(input);
                        })::get)
                        .cause()
                        .isInstanceOfSatisfying(ConversionException.class, thrown -> {
                            assertThat(thrown.input.path()).hasBinaryContent(noise(size));
                            assertThat(thrown.output.path()).hasBinaryContent(noise(size + 1));
                        });
            }
        }
    }
}
