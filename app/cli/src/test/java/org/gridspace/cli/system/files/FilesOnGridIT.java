package org.gridspace.cli.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.examples.textstats.TextStats;
import org.gridspace.examples.thumbnails.Thumbnails;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFile;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests files in a secured grid whose workers belong to two lenders and cannot see the program's files. With {@code
 * -Dfiles=large}, it uses 3,000 pictures and 2 GiB of text.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(900)
class FilesOnGridIT {
    private static final boolean IS_LARGE = "large".equals(System.getProperty("files"));
    private static final int BYTES = 2_000_000;

    private SecuredGrid secured;
    private Grid grid;
    private List<WorkerNode> lenders;

    @TempDir
    private Path folder;

    private record Noise(int files, int bytes) implements GridCallable<List<GridFile>> {
        @Override
        public List<GridFile> call() {
            var random = new Random(1);
            return Stream.generate(() -> GridFile.write("noise", out -> {
                        byte[] content = new byte[bytes];
                        random.nextBytes(content);
                        out.write(content);
                    }))
                    .limit(files)
                    .toList();
        }
    }

    /** Returns a file whose content has other fields than it should. */
    private record Forge(String field, Object value) implements GridCallable<GridFile> {
        @Override
        public GridFile call() throws ReflectiveOperationException {
            GridFile file = new Noise(1, BYTES).call().get(0);
            var changed = file.content().getClass().getDeclaredField(field);
            changed.setAccessible(true);
            changed.set(file.content(), value);
            return file;
        }
    }

    @BeforeAll
    void start(@TempDir Path keys) throws Exception {
        secured = new SecuredGrid("files", keys);
        lenders = List.of(lender("attic"), lender("lab"));
        grid = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"));
    }

    @AfterAll
    void stop() throws Exception {
        lenders.forEach(WorkerNode::close);
        secured.close();
    }

    private WorkerNode lender(String owner) throws Exception {
        Identity identity = Identity.load(secured.issue(owner, Role.LENDER));
        WorkerNode worker = WorkerNode.start(
                WorkerConfig.of(secured.network(identity), SourceCheckout.file("policy/programs.policy"))
                        .withSlots(1));
        assertThat(worker.awaitRegistered(SecuredGrid.TIMEOUT)).isTrue();
        return worker;
    }

    @Test
    void thumbnails_whileAWorkerLeaves_equalThoseOfALoop() throws Exception {
        Path pictures = Files.createDirectory(folder.resolve("pictures"));
        var random = new Random(1);
        for (int i = 0; i < (IS_LARGE ? 3_000 : 60); i++) {
            var image = new BufferedImage(50 + random.nextInt(500), 300, BufferedImage.TYPE_INT_RGB);
            image.setRGB(
                    0,
                    0,
                    image.getWidth(),
                    300,
                    random.ints(image.getWidth() * 300L).toArray(),
                    0,
                    image.getWidth());
            ImageIO.write(image, "bmp", pictures.resolve(i + ".bmp").toFile());
        }
        WorkerNode leaving = lender("cellar");
        try (GridExecutor pool =
                grid.executor("thumbnails", JobOptions.builder().anyWorker().build())) {
            pool.map(GridFile.list(pictures, "*"), picture -> Thumbnails.of(picture, 400)).stream()
                    .forEach(thumbnail -> {
                        thumbnail.saveIn(folder.resolve("out"));
                        if (thumbnail.name().startsWith("20.")) {
                            leaving.close();
                        }
                    });
        }

        for (GridFile picture : GridFile.list(pictures, "*").toList()) {
            Thumbnails.of(picture, 400).saveIn(folder.resolve("out")); // refuses other content
        }
        assertThat(folder.resolve("out").toFile().list())
                .hasSameSizeAs(pictures.toFile().list());
    }

    private long fetchedBytes() {
        return lenders.stream()
                .map(WorkerNode::transfers)
                .mapToLong(each -> each.fromHosts() + each.fromPeers())
                .sum();
    }

    @Test
    void split_ofALargeText_isFetchedOnceAndCountsEveryLine() throws Exception {
        Path text = folder.resolve("text");
        long lines = IS_LARGE ? 100_000_000 : 1_000_000;
        try (var out = Files.newBufferedWriter(text)) {
            for (long line = 0; line < lines; line++) {
                out.append("two ")
                        .append(Long.toString(line + 1_000_000_000_000_000L))
                        .append("\r\n");
            }
            out.append("x".repeat(3 << 20));
        }
        try (GridExecutor pool =
                grid.executor("text", JobOptions.builder().anyWorker().build())) {
            pool.map(GridFile.split(Files.writeString(folder.resolve("first"), "a\n".repeat(50)), "2"), TextStats::of)
                    .toList();
            long before = fetchedBytes();

            TextStats all = pool.map(GridFile.split(text, IS_LARGE ? "64m" : "1m"), TextStats::of)
                    .collect(Collectors.reducing(TextStats.NONE, TextStats::and));

            assertThat(all).isEqualTo(new TextStats(lines + 1, 2 * lines + 1, Files.size(text), 3 << 20));
            assertThat(fetchedBytes() - before).isBetween(all.bytes() * 9 / 10, all.bytes() * 12 / 10);
        }
    }

    @Test
    void quorum_ofEqualFiles_agrees() throws Exception {
        try (GridExecutor pool =
                grid.executor("quorum", JobOptions.builder().quorum(2).build())) {
            assertThat(pool.submit(new Noise(2, BYTES)).get())
                    .allMatch(file -> file.path().toFile().length() == BYTES);
        }
    }

    @Test
    void manySmallFiles_beyondTheLimitOnAResult_comeBack() throws Exception {
        try (GridExecutor pool =
                grid.executor("small", JobOptions.builder().anyWorker().build())) {
            assertThat(pool.submit(new Noise(400, 50_000)).get()).hasSize(400).allMatch(file -> file.size() == 50_000);
        }
    }

    @Test
    void files_beyondWhatTheJobAcceptsFromLenders_areRefused() {
        try (GridExecutor pool = grid.executor(
                "large", JobOptions.builder().anyWorker().acceptResultSize("3m").build())) {
            assertThatThrownBy(pool.submit(new Noise(2, BYTES))::get).hasMessageContaining("acceptResultSize");
        }
    }

    private static final class ConversionException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final GridFile output = new Noise(1, BYTES).call().get(0);
    }

    private record FailWithFile() implements GridCallable<String> {
        @Override
        public String call() {
            throw new ConversionException();
        }
    }

    @Test
    void exception_withALargeFile_bringsItBack() {
        byte[] expected = new byte[BYTES];
        new Random(1).nextBytes(expected);
        try (GridExecutor pool =
                grid.executor("exception", JobOptions.builder().anyWorker().build())) {
            assertThatThrownBy(pool.submit(new FailWithFile())::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            ConversionException.class,
                            e -> assertThat(e.output.path()).hasBinaryContent(expected));
        }
    }

    @Test
    void exception_withMoreThanTheJobAcceptsFromLenders_saysWhyItsFileIsMissing() {
        try (GridExecutor pool = grid.executor(
                "large-exception",
                JobOptions.builder().anyWorker().acceptResultSize("1m").build())) {
            assertThatThrownBy(pool.submit(new FailWithFile())::get)
                    .cause()
                    .hasStackTraceContaining("acceptResultSize")
                    .isInstanceOfSatisfying(
                            ConversionException.class,
                            e -> assertThatThrownBy(e.output::path).hasMessageContaining("not on this machine"));
        }
    }

    private record EmptyFolders(int count) implements GridCallable<GridFile> {
        @Override
        public GridFile call() throws IOException {
            Path top = GridFile.tempFolder();
            for (int i = 0; i < count; i++) {
                Files.createDirectory(top.resolve("d" + i));
            }
            return GridFile.of(top);
        }
    }

    @Test
    void folder_whoseEntriesTakeMoreThanTheJobAccepts_isRefused() throws Exception {
        try (GridExecutor pool = grid.executor(
                "entries",
                JobOptions.builder().anyWorker().acceptResultSize("100k").build())) {
            assertThat(pool.submit(new EmptyFolders(20)).get().isFolder()).isTrue();
            assertThatThrownBy(pool.submit(new EmptyFolders(30))::get).hasMessageContaining("acceptResultSize");
        }
    }

    @Test
    void forgedFile_thatNamesALocalOneOrAFalseSize_failsItsTask() throws IOException {
        String secret = Files.writeString(folder.resolve("secret"), "text").toString();
        try (GridExecutor pool =
                grid.executor("forged", JobOptions.builder().anyWorker().build())) {
            assertThat(List.of(new Forge("blob", secret), new Forge("blob", null), new Forge("size", 1L)))
                    .allSatisfy(task ->
                            assertThatThrownBy(pool.submit(task)::get).hasMessageContaining("without its content"));
        }
    }

    @Test
    void program_ofAStranger_isNotStarted() {
        try (GridExecutor pool =
                grid.executor("stranger", JobOptions.builder().anyWorker().build())) {
            assertThatThrownBy(pool.submit(
                            () -> new ProcessBuilder("/usr/bin/true").start().waitFor())::get)
                    .hasMessageContaining("limit processes")
                    .hasStackTraceContaining("programs.policy");
        }
    }
}
