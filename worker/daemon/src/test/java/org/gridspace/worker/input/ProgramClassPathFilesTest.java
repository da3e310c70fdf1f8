package org.gridspace.worker.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.grid.upload.SplitJar;
import org.gridspace.job.ContentKey;
import org.gridspace.job.JobKey;
import org.gridspace.job.OwnerSecret;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.travel.ClassPathEntry;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the class paths of programs from the worker's own user and from untrusted users. */
class ProgramClassPathFilesTest {
    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private SpaceServer server;
    private SpaceClient client;
    private InputDownloads downloads;
    private JobKey owner;

    @BeforeEach
    void start() throws IOException {
        server = SpaceServer.start(
                new SpaceServerConfig("programs", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(server.address());
        downloads = new FakeInputDisk(Files.createDirectory(folder.resolve("cache"))).downloads(threads);
        owner = JobKey.derive(new UUID(1, 2), null, OwnerSecret.load(folder.resolve("secret")));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        threads.shutdownNow();
    }

    private ClassPathEntry stored(String name, byte[] content) throws IOException {
        try (BlobOutputStream out = client.blobClient().store()) {
            out.write(content);
            return new ClassPathEntry(out.finish().toString(), name);
        }
    }

    private static byte[] jar(ClassPathEntry... parts) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            jar.putNextEntry(new ZipEntry(ClassPathListCodec.FILE));
            jar.write(ClassPathListCodec.write(List.of(parts)));
        }
        return bytes.toByteArray();
    }

    private ProgramClassPathFiles borrow(@Nullable JobKey by, ClassPathEntry... parts) throws Exception {
        return ProgramClassPathFiles.borrow(
                UUID.randomUUID(), jar(parts), by == null ? null : by::open, by != null, downloads, client);
    }

    @Test
    void borrow_partsInTheSpace_areFilesInTheirOrder() throws Exception {
        try (ProgramClassPathFiles files =
                borrow(null, stored("b.jar", new byte[] {1}), stored("a.jar", new byte[] {2}))) {
            assertThat(files.paths())
                    .extracting(path -> path.getFileName().toString())
                    .containsExactly("b.jar", "a.jar");
            assertThat(files.paths().get(1)).hasBinaryContent(new byte[] {2});
        }
    }

    @Test
    void borrow_sealedPart_isForItsUserOnly() throws Exception {
        ClassPathEntry sealed = encrypted(new byte[] {7});
        try (ProgramClassPathFiles own = borrow(owner, sealed);
                ProgramClassPathFiles strangers = borrow(null, sealed)) {
            assertThat(own.paths())
                    .singleElement()
                    .satisfies(file -> assertThat(file).hasBinaryContent(new byte[] {7}));
            assertThat(strangers.paths()).isEmpty();
        }
        JobKey other = JobKey.derive(new UUID(1, 3), null, OwnerSecret.load(folder.resolve("secret")));
        ClassPathEntry byAnother = ClassPathEntry.sealed(
                sealed.blob(), other.seal(ContentKey.random().bytes()));
        assertThatThrownBy(() -> borrow(owner, byAnother)).isInstanceOf(CodeCache.CodeUnavailableException.class);
    }

    /** Any job can trust this worker, and can name the sealed part of another job in its own class path. */
    @Test
    void borrow_sealedPartThatIsCachedForAnotherJob_isNotHandedOut() throws Exception {
        ClassPathEntry sealed = encrypted(new byte[] {7});
        JobKey other = JobKey.derive(new UUID(1, 3), null, OwnerSecret.load(folder.resolve("other")));
        try (ProgramClassPathFiles own = borrow(owner, sealed)) {
            assertThat(own.paths()).hasSize(1);
            assertThatThrownBy(() -> borrow(other, sealed)).isInstanceOf(CodeCache.CodeUnavailableException.class);
        }
    }

    @Test
    void borrow_encryptedPart_isDecryptedOnlyForAJobThatHasItsKey() throws Exception {
        byte[] content = new byte[200_000];
        new Random(1).nextBytes(content);
        ContentKey key = ContentKey.random();
        var encrypted = new ByteArrayOutputStream();
        try (OutputStream out = key.encrypting(encrypted)) {
            out.write(content);
        }
        String blob = stored("a.jar", encrypted.toByteArray()).blob();

        try (ProgramClassPathFiles files = borrow(owner, ClassPathEntry.sealed(blob, owner.seal(key.bytes())))) {
            assertThat(files.paths().get(0)).hasBinaryContent(content);
            for (ClassPathEntry withoutTheKey : List.of(
                    ClassPathEntry.sealed(blob, owner.seal(ContentKey.random().bytes())),
                    new ClassPathEntry(blob, ClassPathEntry.SEALED))) {
                assertThatThrownBy(() -> borrow(owner, withoutTheKey))
                        .isInstanceOf(CodeCache.CodeUnavailableException.class);
            }
        }
    }

    private static byte[] archive(int level, byte[] content, String... names) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(level);
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.endsWith("/") ? new byte[0] : content);
            }
        }
        return bytes.toByteArray();
    }

    private ClassPathEntry encrypted(byte[] content) throws IOException {
        ContentKey key = ContentKey.random();
        var bytes = new ByteArrayOutputStream();
        try (OutputStream out = key.encrypting(bytes)) {
            out.write(content);
        }
        return ClassPathEntry.sealed(stored("a.jar", bytes.toByteArray()).blob(), owner.seal(key.bytes()));
    }

    private static List<String> filesIn(Path entry) throws IOException {
        try (FileSystem jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry);
                Stream<Path> files = Files.list(jar == null ? entry.resolve("data") : jar.getPath("data"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classes/", "app.jar"})
    void borrow_splitEntry_isWholeOnlyForAJobThatHasItsKey(String name) throws Exception {
        ClassPathEntry open = stored(name, archive(0, new byte[] {1}, "data/", "data/words.txt"));
        ClassPathEntry sealed = encrypted(archive(0, new byte[] {2}, "data/", "data/db.yml"));
        var guessed = ClassPathEntry.sealed(
                sealed.blob(), owner.seal(ContentKey.random().bytes()));

        try (ProgramClassPathFiles trusted = borrow(owner, open, sealed);
                ProgramClassPathFiles untrusted = borrow(null, open, sealed);
                ProgramClassPathFiles another = borrow(owner, open)) {
            assertThat(trusted.paths()).hasSize(1);
            assertThat(filesIn(trusted.paths().get(0))).containsExactly("db.yml", "words.txt");
            assertThat(untrusted.paths()).hasSize(1).isEqualTo(another.paths());
            assertThat(filesIn(untrusted.paths().get(0))).containsExactly("words.txt");
            assertThatThrownBy(() -> borrow(owner, open, guessed))
                    .isInstanceOf(CodeCache.CodeUnavailableException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classes/", "app.jar"})
    void borrow_splitEntryThatGrowsBeyondItsDeclaredSize_isRefused(String name) throws Exception {
        ClassPathEntry open = stored(name, archive(0, new byte[] {1}, "words.txt"));
        ClassPathEntry sealed = encrypted(archive(9, new byte[16 << 20], "zeros"));

        assertThatThrownBy(() -> borrow(owner, open, sealed)).hasMessageContaining("declared size");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classes/", "app.jar"})
    void borrow_splitEntryOnTheNextWorker_fetchesOnlyTheEncryptedPartAgain(String name) throws Exception {
        var disk = new FakeInputDisk(folder.resolve("cache"));
        disk.index = new InputIndex(folder.resolve("index"), false);
        ClassPathEntry open = stored(name, archive(0, new byte[100_000], "data/", "data/words.txt"));
        ClassPathEntry sealed = encrypted(archive(0, new byte[] {2}, "data/", "data/db.yml"));
        downloads = disk.downloads(threads);
        borrow(owner, open, sealed).close();
        assertThat(disk.index.read(disk.folder()))
                .extracting(kept -> kept.key().content().toString())
                .containsExactly(open.blob());

        downloads = disk.downloads(threads);
        try (ProgramClassPathFiles files = borrow(owner, open, sealed)) {
            assertThat(filesIn(files.paths().get(0))).containsExactly("db.yml", "words.txt");
            assertThat(downloads.stats())
                    .isEqualTo(new TransferStats(
                            0, BlobReference.parse(sealed.blob()).length(), 0));
        }
    }

    @Test
    void borrow_splitJarWhoseFirstFileClaimsGigabytes_isRefusedBeforeItIsInflated() throws Exception {
        byte[] jar = archive(9, new byte[16 << 20], "zeros");
        ByteBuffer.wrap(jar)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort(6, (short) 0) // the header has the sizes
                .putInt(18, Integer.MAX_VALUE)
                .putInt(22, Integer.MAX_VALUE);
        ClassPathEntry sealed = encrypted(archive(0, new byte[] {2}, "db.yml"));

        assertThatThrownBy(() -> borrow(owner, stored("app.jar", jar), sealed)).hasMessageContaining("declared size");
    }

    /** Returns some libraries of this test. {@code SplitJarsIT} has many more. */
    static Stream<String> libraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.matches(".*(log4j-core|spring-boot).*\\.jar"));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void borrow_libraryThatAMasterHasSplit_hasAllItsFiles(String library) throws Exception {
        Path jar = Files.copy(Path.of(library), folder.resolve("app.jar"));
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Files.writeString(files.getPath("application.properties"), "password=mock");
        }
        SplitJar split = SplitJar.of(jar);
        Map<String, ChunkHash> sent = hashesIn(jar);
        sent.keySet().removeIf(name -> split.unsent().stream().anyMatch(name::startsWith));
        ClassPathEntry open = stored("app.jar", split.open());

        try (ProgramClassPathFiles trusted = borrow(owner, open, encrypted(split.trusted()));
                ProgramClassPathFiles untrusted = borrow(null, open)) {
            assertThat(hashesIn(trusted.paths().get(0))).isEqualTo(sent).containsKey("application.properties");
            assertThat(hashesIn(untrusted.paths().get(0))).doesNotContainKey("application.properties");
        }
    }

    private static Map<String, ChunkHash> hashesIn(Path jar) throws IOException {
        Map<String, ChunkHash> hashes = new HashMap<>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (ZipEntry file :
                    zip.stream().filter(each -> !each.isDirectory()).toList()) {
                hashes.put(file.getName(), ChunkHash.of(zip.getInputStream(file).readAllBytes()));
            }
        }
        return hashes;
    }

    @Test
    void borrow_fileOfThisMachine_isForItsUserOnly() throws Exception {
        Path file = Files.write(folder.resolve("own.jar"), new byte[] {3});
        var part = new ClassPathEntry(file.toUri().toString(), "own.jar");
        try (ProgramClassPathFiles own = borrow(owner, part)) {
            assertThat(own.paths())
                    .singleElement()
                    .satisfies(copy -> assertThat(copy).hasBinaryContent(new byte[] {3}));
        }
        assertThatThrownBy(() -> borrow(null, part))
                .isInstanceOf(CodeCache.CodeUnavailableException.class)
                .hasMessageContaining("files of this machine");
    }

    @Test
    void borrow_localJarThatChangedBeforeItWasCopied_isRefused() throws Exception {
        Path file = Files.write(folder.resolve("own.jar"), new byte[] {3});
        var part = new ClassPathEntry(file.toUri() + "#" + BlobReference.ofState(PathFingerprint.of(file)), "own.jar");
        Files.write(file, new byte[] {4, 4});

        assertThatThrownBy(() -> borrow(owner, part)).hasMessageContaining("own.jar has changed");
    }

    @Test
    void borrow_fileOfThisMachineOnAWorkerOfTheGrid_isRefusedEvenForItsOwner() throws Exception {
        Path keys = Files.createDirectory(folder.resolve("keys"));
        Files.writeString(keys.resolve("authority.key"), "marker");
        byte[] jar = jar(new ClassPathEntry(keys.toUri().toString(), "classes/"));

        assertThatThrownBy(() ->
                        ProgramClassPathFiles.borrow(UUID.randomUUID(), jar, owner::open, false, downloads, client))
                .isInstanceOf(CodeCache.CodeUnavailableException.class)
                .hasMessageContaining("files of this machine");
        assertThat(folder.resolve("cache")).isEmptyDirectory();
    }

    private static Path installedJar() throws URISyntaxException {
        return Path.of(
                Test.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Test
    void borrow_jarThatTheWorkerHas_isNotDownloaded() throws Exception {
        byte[] content = Files.readAllBytes(installedJar());

        try (ProgramClassPathFiles files = borrow(null, stored("a.jar", new byte[] {1}), stored("b.jar", content))) {
            assertThat(files.paths().get(1)).hasBinaryContent(content);
            assertThat(downloads.stats()).isEqualTo(new TransferStats(0, 1, 0));
        }
    }

    @Test
    void borrow_otherJarOfTheSameLength_isDownloaded() throws Exception {
        byte[] content = Files.readAllBytes(installedJar());
        content[content.length / 2]++;

        try (ProgramClassPathFiles files = borrow(null, stored("b.jar", content))) {
            assertThat(files.paths().get(0)).hasBinaryContent(content);
        }
    }
}
