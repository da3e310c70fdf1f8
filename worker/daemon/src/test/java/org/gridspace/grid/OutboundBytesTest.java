package org.gridspace.grid;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.grid.MockSecrets.MARK;

import com.acme.Work;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.code.BlobStore;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.grid.submit.ClassPathPublisher;
import org.gridspace.grid.upload.ClassPathHashCache;
import org.gridspace.grid.upload.ClassPathUploader;
import org.gridspace.grid.upload.JarContent;
import org.gridspace.grid.upload.JobInputStore;
import org.gridspace.grid.upload.PrivateFolders;
import org.gridspace.grid.upload.UploadedClassPathCache;
import org.gridspace.job.ContentKey;
import org.gridspace.job.JobKey;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultFolder;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.travel.ClassPathEntry;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.WithheldNames;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.loader.archive.JarFileArchive;

/** Plants mock secrets in a program, and searches all bytes that a worker can get: task, jar and stored class path. */
@Isolated("sets system properties")
class OutboundBytesTest {
    private static final String WORK = "com/acme/Work.class";
    private static final String WORDS = "the ordinary words";

    @TempDir
    private Path folder;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final TaskPacker packer = new TaskPacker(false);
    private final List<AutoCloseable> toClose = new ArrayList<>();
    private SpaceClient client;

    enum Layout {
        FOLDER,
        JAR,
        FAT_JAR,
        SPRING_BOOT_JAR,
        /** Loaded as by Spring Boot before version 3.2. */
        CLASSIC_SPRING_BOOT_JAR,
        SECOND_JAR,
        SECOND_FOLDER,
        LINKED_JAR,
        LINKED_FOLDER,
        HOME_FOLDER
    }

    @BeforeEach
    void start() throws IOException {
        SpaceServer server = SpaceServer.start(
                new SpaceServerConfig("outbound", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(server.address());
        toClose.addAll(List.of(client, server, timer::shutdownNow));
        MockSecrets.PROPERTIES.forEach(System::setProperty);
        System.setProperty("max.tokens", "512");
    }

    @AfterEach
    void stop() throws Exception {
        MockSecrets.PROPERTIES.keySet().forEach(System::clearProperty);
        System.clearProperty("max.tokens");
        for (AutoCloseable each : toClose) {
            each.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void untrustedWorker_getsNoSecret_andCanRecognizeTheirNames(Layout layout) throws Exception {
        PackedTask task = new Job(classPath(layout), JobOptions.builder().build()).pack();

        Map<String, String> received = received(task);

        // The serializer may change the last character of a string.
        assertThat(received)
                .allSatisfy((name, content) -> assertThat(content)
                        .as(name)
                        .doesNotContain(MARK.substring(0, MARK.length() - 1), "stripe.properties", "shop.name\t"));
        assertThat(received).containsValue(WORDS);
        assertThat(environment(task)).containsEntry("-max.tokens", "512");
        WithheldNames withheld =
                WithheldNames.parse(received.getOrDefault("code!" + WithheldNames.TRUSTED_RESOURCES, "")
                        + received.getOrDefault("code!" + WithheldNames.UNSENT_RESOURCES, ""));
        assertThat(MockSecrets.files().keySet()).allMatch(withheld::containsPath);
        assertThat(MockSecrets.PROPERTIES.keySet())
                .allMatch(WithheldNames.parse(environment(task).get(ProgramEnvironment.WITHHELD))::contains);
    }

    @Test
    void trustedWorker_getsSettingsAndAllProperties_butNoHiddenFolder() throws Exception {
        var job = new Job(classPath(Layout.FOLDER), JobOptions.builder().build());

        Map<String, String> decrypted = job.decrypt(job.pack());

        assertThat(decrypted).containsEntry("!application.yml", MARK).containsEntry("!.env", MARK);
        assertThat(decrypted).doesNotContainKeys("!.git/config", "!issued/member.pem");
        assertThat(ProgramEnvironment.read(
                        decrypted.get("!" + ProgramEnvironment.PROPERTIES_FILE).getBytes(ISO_8859_1)))
                .containsAllEntriesOf(MockSecrets.PROPERTIES);
    }

    @Test
    void trustedWorker_classicSpringBootJar_getsSettingsOfClassesAndLibraries() throws Exception {
        var job = new Job(
                classPath(Layout.CLASSIC_SPRING_BOOT_JAR), JobOptions.builder().build());

        assertThat(job.decrypt(job.pack()))
                .containsEntry("!application.yml", MARK)
                .containsEntry("!library.yml", MARK);
    }

    @Test
    void listedProperty_isSentToEveryWorker_onlyByTheJobThatListsIt() throws Exception {
        URLClassLoader program = classPath(Layout.JAR);
        var listing = new Job(program, JobOptions.builder().property("db.pass").build());

        assertThat(environment(listing.pack())).containsEntry("-db.pass", MARK).doesNotContainKey("-db.url");
        assertThat(environment(new Job(program, JobOptions.builder().build()).pack()))
                .doesNotContainKey("-db.pass");
    }

    @Test
    void changedProperty_changesTheJarOnlyIfItIsWithheld() throws Exception {
        var job = new Job(classPath(Layout.JAR), JobOptions.builder().build());
        PackedTask first = job.pack();

        System.setProperty("max.tokens", "1024");
        PackedTask second = job.pack();
        System.setProperty("shop.name", "renamed");

        assertThat(second.code()).isEqualTo(first.code());
        assertThat(environment(second)).containsEntry("-max.tokens", "1024");
        assertThat(job.decrypt(job.pack()).get("!" + ProgramEnvironment.PROPERTIES_FILE))
                .contains("renamed");
    }

    @ParameterizedTest
    @EnumSource(names = {"JAR", "FOLDER", "HOME_FOLDER"})
    void laterJob_reusesAllPartsOfTheClassPath_withAKeyOfItsOwn(Layout layout) throws Exception {
        URLClassLoader program = classPath(layout);
        var first = new Job(program, JobOptions.builder().build());
        List<ClassPathEntry> before = ClassPathListCodec.in(first.pack().code().bytes());
        var second = new Job(program, JobOptions.builder().build());
        PackedTask task = second.pack();
        List<ClassPathEntry> after = ClassPathListCodec.in(task.code().bytes());

        // A part that had been examined again would have been encrypted with a new random key.
        assertThat(after.get(2).isSealed()).isTrue();
        assertThat(after.get(2).blob()).isEqualTo(before.get(2).blob());
        assertThat(after.get(2).sealedKey()).isNotEqualTo(before.get(2).sealedKey());
        assertThat(after.get(1)).isEqualTo(before.get(1));
        assertThat(second.decrypt(task)).containsEntry("!application.yml", MARK);
        assertThat(folder.resolve("cache").toFile().list()).hasSize(2); // the entry and its encrypted part
    }

    @Test
    void changedFolder_isEncryptedAgainOnlyIfAWithheldFileHasChanged() throws Exception {
        URLClassLoader program = classPath(Layout.FOLDER);
        JobOptions options = JobOptions.builder().build();
        List<ClassPathEntry> before =
                ClassPathListCodec.in(new Job(program, options).pack().code().bytes());

        Files.writeString(folder.resolve("out/words.txt"), "other words");
        List<ClassPathEntry> after =
                ClassPathListCodec.in(new Job(program, options).pack().code().bytes());
        Files.writeString(folder.resolve("out/application.yml"), "changed");
        var last = new Job(program, options);

        assertThat(after.get(1)).isNotEqualTo(before.get(1));
        assertThat(after.get(2).blob()).isEqualTo(before.get(2).blob());
        assertThat(last.decrypt(last.pack())).containsEntry("!application.yml", "changed");
    }

    /** One job of a new run of the program, which shares only the cache on disk with earlier runs. */
    private final class Job {
        private final JobKey key = JobKey.derive(UUID.randomUUID(), null, OwnerSecret.load(folder.resolve("secret")));
        private final URLClassLoader program;
        private final ClassPathPublisher publisher;

        Job(URLClassLoader program, JobOptions options) throws IOException {
            this.program = program;
            Path home = folder.toRealPath().resolve("home");
            var uploader = new ClassPathUploader(
                    new JobInputStore(
                            UUID.randomUUID(), client, timer, null, null, new ResultFolder(null), new AtomicBoolean()),
                    new UploadedClassPathCache(new ClassPathHashCache(folder.resolve("cache"))),
                    new PrivateFolders(List.of(home.resolve("gridspace")), home, home));
            publisher = new ClassPathPublisher(uploader, JobMaster.settingsOf(options, false, false), false, key);
        }

        PackedTask pack() throws ReflectiveOperationException {
            Class<?> type = program.loadClass(Work.class.getName());
            Object task = type.getConstructor().newInstance();
            return packer.pack(task, type, publisher.publish(program, type), BlobStore.NONE);
        }

        Map<String, String> decrypt(PackedTask task) throws IOException {
            Map<String, String> files = new TreeMap<>();
            for (ClassPathEntry entry : ClassPathListCodec.in(task.code().bytes())) {
                if (entry.isSealed()) {
                    var content = new ContentKey(key.open(entry.sealedKey()));
                    unpack(
                            "",
                            content.decrypting(new ByteArrayInputStream(blob(entry)))
                                    .readAllBytes(),
                            files);
                }
            }
            return files;
        }
    }

    private static Map<String, String> environment(PackedTask task) {
        return ProgramEnvironment.read(TaskEnvelope.of(task.bytes()).environment());
    }

    /** Returns everything that a worker can fetch for a task, both as it is and unpacked. */
    private Map<String, String> received(PackedTask task) throws IOException {
        Map<String, String> all = new TreeMap<>();
        unpack("task", task.bytes(), all);
        unpack("code", task.code().bytes(), all);
        for (ClassPathEntry entry : ClassPathListCodec.in(task.code().bytes())) {
            unpack(entry.blob(), blob(entry), all);
        }
        return all;
    }

    private byte[] blob(ClassPathEntry entry) throws IOException {
        try (InputStream in = client.blobClient().read(Objects.requireNonNull(BlobReference.parse(entry.blob())))) {
            return in.readAllBytes();
        }
    }

    private static void unpack(String name, byte[] content, Map<String, String> to) throws IOException {
        to.put(name, new String(content, ISO_8859_1));
        try (var zip = new ZipInputStream(new ByteArrayInputStream(content))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                unpack(name + "!" + entry.getName(), zip.readAllBytes(), to);
            }
        }
    }

    private URLClassLoader classPath(Layout layout) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path place : places(layout)) {
            urls.add(place.toUri().toURL());
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) { // newer files are not cached
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));
            }
        }
        var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        toClose.add(loader);
        return layout == Layout.CLASSIC_SPRING_BOOT_JAR ? classicLoader(loader) : loader;
    }

    /** Returns a loader for the classes and libraries inside the only jar of its parent. */
    private URLClassLoader classicLoader(URLClassLoader parent) throws IOException {
        var archive =
                new JarFileArchive(ClassPathResolver.file(parent.getURLs()[0]).toFile());
        toClose.add(archive);
        List<URL> urls = new ArrayList<>();
        var nested = archive.getNestedArchives(null, entry -> entry.getName().matches("BOOT-INF/(classes/|lib/.+)"));
        while (nested.hasNext()) {
            urls.add(nested.next().getUrl());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), parent);
    }

    private List<Path> places(Layout layout) throws IOException {
        Map<String, String> code = new TreeMap<>(Map.of("words.txt", WORDS));
        try (InputStream in = Work.class.getResourceAsStream("/" + WORK)) {
            code.put(WORK, new String(in.readAllBytes(), ISO_8859_1));
        }
        Map<String, String> secrets = MockSecrets.files();
        if (layout.name().endsWith("JAR")) {
            secrets.put("issued/words.txt", "password=" + MARK); // only a folder can be a member's credentials
        }
        secrets.put("lib/settings.zip", zip(Map.of("prod.yml", MARK)));
        Map<String, String> all = new TreeMap<>(secrets);
        all.putAll(code);
        return switch (layout) {
            case FOLDER -> List.of(folder("out", all));
            case JAR -> List.of(jar("app.jar", all));
            case FAT_JAR -> List.of(jar("fat.jar", with(all, "org/lib/Api.class", "")));
            case SPRING_BOOT_JAR -> List.of(jar("boot.jar", springBoot(all)), jar("classes.jar", all));
            case CLASSIC_SPRING_BOOT_JAR -> List.of(uncompressedJar("my boot.jar", classicSpringBoot(all)));
            case SECOND_JAR -> List.of(jar("core.jar", code), jar("settings.jar", secrets));
            case SECOND_FOLDER -> List.of(jar("core.jar", code), folder("settings", secrets));
            case LINKED_JAR -> List.of(Files.createSymbolicLink(folder.resolve("current.jar"), jar("app.jar", all)));
            case LINKED_FOLDER -> List.of(Files.createSymbolicLink(folder.resolve("current"), home(all)));
            case HOME_FOLDER -> List.of(home(all));
        };
    }

    private static Map<String, String> springBoot(Map<String, String> files) throws IOException {
        Map<String, String> boot = new TreeMap<>();
        files.forEach((name, content) -> boot.put("BOOT-INF/classes/" + name, content));
        boot.put("BOOT-INF/lib/settings.jar", zip(files));
        return with(boot, "org/springframework/boot/loader/Launcher.class", "");
    }

    private static Map<String, String> classicSpringBoot(Map<String, String> files) throws IOException {
        Map<String, String> boot = with(springBoot(files), "BOOT-INF/classes/", "");
        boot.remove("BOOT-INF/lib/settings.jar"); // only the classes may provide the ordinary words
        return with(boot, "BOOT-INF/lib/my library.jar", zip(Map.of("library.yml", MARK)));
    }

    /** Spring Boot reads a nested jar only if it is not compressed again. */
    private Path uncompressedJar(String name, Map<String, String> files) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            out.setMethod(ZipEntry.STORED);
            for (Map.Entry<String, String> file : files.entrySet()) {
                byte[] content = file.getValue().getBytes(ISO_8859_1);
                var checksum = new CRC32();
                checksum.update(content);
                var entry = new ZipEntry(file.getKey());
                entry.setSize(content.length);
                entry.setCrc(checksum.getValue());
                out.putNextEntry(entry);
                out.write(content);
            }
        }
        return folder.resolve(name);
    }

    private Path home(Map<String, String> files) throws IOException {
        for (String name : List.of("diary.txt", "Documents/taxes.pdf", "customers.csv", "me.png", "gridspace/local")) {
            files.put(name, MARK);
        }
        return folder("home", files);
    }

    private static Map<String, String> with(Map<String, String> files, String name, String content) {
        files.put(name, content);
        return files;
    }

    private Path folder(String name, Map<String, String> files) throws IOException {
        Path root = folder.resolve(name);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue(), ISO_8859_1);
        }
        return root;
    }

    private Path jar(String name, Map<String, String> files) throws IOException {
        return Files.writeString(folder.resolve(name), zip(files), ISO_8859_1);
    }

    private static String zip(Map<String, String> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        JarContent.write(
                files.keySet(), name -> new ByteArrayInputStream(files.get(name).getBytes(ISO_8859_1)), bytes);
        return bytes.toString(ISO_8859_1);
    }
}
