package org.gridspace.examples.ways;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.ShortLivedJvm;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.loader.launch.JarLauncher;

/** Tests which of a program's files and properties are visible on a real worker, for common class path layouts. */
class SecretsStayHomeIT {
    private static final List<String> FILES =
            List.of("words.txt", "application.yml", "db.properties", "keys/server.p12", ".git/config");

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test program prints its result
    private static final String SOURCE = """
            import java.util.stream.Stream;

            public class Squares {
                static String found() {
                    return Stream.concat(
                            Stream.of("words.txt", "application.yml", "keys/server.p12", ".git/config", "own/local")
                                    .filter(name -> Squares.class.getClassLoader().getResource(name) != null),
                            Stream.of("max.tokens", "db.pass", "db.url", "SHOP.NAME".toLowerCase(), "listed.token")
                                    .filter(name -> System.getProperty(name) != null))
                            .toList().toString()
                            + Integer.getInteger("max.tokens", 64) + hasBundle("DB".toLowerCase()) + neighbor();
                }

                static String neighbor() {
                    var words = new java.io.File(Squares.class.getResource("/words.txt").getFile());
                    return new java.io.File(words.getParentFile(), "application.yml").isFile() ? " in one folder" : "";
                }

                static boolean hasBundle(String name) {
                    try {
                        return java.util.ResourceBundle.getBundle(name) != null;
                    } catch (java.util.MissingResourceException e) {
                        return false;
                    }
                }

                public static void main(String[] args) throws Exception {
                    System.setProperty("max.tokens", "512");
                    System.setProperty("db.pass", "MOCK");
                    System.setProperty("db.url", "jdbc:postgresql://db/x?password=MOCK");
                    System.setProperty("shop.name", "MOCK");
                    System.setProperty("listed.token", "for everyone");
                    var options = org.gridspace.grid.JobOptions.builder().anyWorker().property("listed.token").build();
                    try (var grid = org.gridspace.grid.Grid.connect(args[0]); var pool = grid.executor("secrets", options)) {
                        pool.submit(() -> found()).get();
                        System.setProperty("shop.name", "MOCK 2"); // the next task gets a new sandbox process
                        System.out.println(pool.submit(() -> found()).get());
                        pool.submit(() -> System.getProperties()).get();
                    }
                }
            }
            """;

    private static final String NO_SECRETS = "[words.txt, max.tokens, listed.token]512false";

    private static final List<String> REMEDIES = List.of(
            "resource(\"application.yml\"",
            "resource(\"db.properties\"",
            "resource(\"keys/server.p12\"",
            "property(\"db.pass\")",
            "property(\"db.url\")",
            "property(\"shop.name\")");

    @TempDir
    private static Path folder;

    private static TrackerServer tracker;
    private static SpaceHost space;
    private static WorkerNode worker;
    private static ReadmeProgram program;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/bwrap")),
                "without bubblewrap a worker takes no other owner's tasks");
        program = ReadmeProgram.read(folder).withSource(SOURCE);
        tracker = TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("secrets"), false));
        GridNetwork network = GridNetwork.loopback(tracker.address());
        space = SpaceHost.start(new SpaceHostConfig("secrets", network, 0));
        worker = WorkerNode.start(WorkerConfig.of(network, SourceCheckout.file("policy/worker.policy"))
                .withSlots(1)
                .withSecret(folder.resolve("lender/local")));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {worker, space, tracker}) {
            if (each != null) {
                each.close();
            }
        }
    }

    private static Path withFiles(Path classes) throws IOException {
        for (String name : FILES) {
            Files.createDirectories(classes.resolve(name).getParent());
            Files.writeString(classes.resolve(name), "MOCK");
        }
        return classes;
    }

    private static Path jar(Path classes) throws IOException {
        return Packed.flat(Files.createTempFile(folder, "part", ".jar"), classes, List.of());
    }

    private static Path jarOfFiles() throws IOException {
        return jar(withFiles(Files.createTempDirectory(folder, "files")));
    }

    /** Runs the program as the owner whose secret is in {@code home}, and returns what its task found. */
    private static String found(Path home, String... start) throws Exception {
        List<String> command = ShortLivedJvm.command("-Dgridspace.home=" + home);
        command.addAll(List.of(start));
        command.add("jini://" + tracker.address() + "/secrets");
        Path errors = Files.createTempFile(folder, "errors", "");
        Process process =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(Files.readString(errors)).isZero();
        String log = Files.readString(errors);
        assertThat(log).containsOnlyOnce("resource(\".git/config\"").doesNotContain("MOCK");
        if (home.endsWith("lender")) {
            assertThat(log).doesNotContain("untrusted");
        } else {
            for (String option : REMEDIES) {
                assertThat(log).containsOnlyOnce(option);
            }
            assertThat(log).contains("trust(", "trustedWorkersOnly()").doesNotContain("max.tokens", "words.txt");
        }
        return printed.strip();
    }

    private static String foundOnClassPath(Path home, Path... places) throws Exception {
        return found(
                home,
                "-cp",
                ReadmeProgram.classPath(Stream.concat(Stream.of(places), program.jars().stream())
                        .toList()),
                "Squares");
    }

    @Test
    void lambdaInAJar_onAnUntrustedWorker_findsNoSecrets() throws Exception {
        assertThat(foundOnClassPath(folder.resolve("master"), jar(withFiles(program.compiled()))))
                .isEqualTo(NO_SECRETS);
    }

    @Test
    void secondJar_onAnUntrustedWorker_hasNoSecrets() throws Exception {
        assertThat(foundOnClassPath(folder.resolve("master"), jar(program.compiled()), jarOfFiles()))
                .isEqualTo(NO_SECRETS);
    }

    @Test
    void folderWithGridspacesOwnFolder_onAnUntrustedWorker_hasNoSecrets() throws Exception {
        Path classes = withFiles(program.compiled());
        assertThat(foundOnClassPath(classes.resolve("own"), classes)).isEqualTo(NO_SECRETS);
        assertThat(classes.resolve("own/local")).exists();
    }

    @Test
    void springBootJar_onAnUntrustedWorker_hasNoSecretsInItsClassesOrLibraries() throws Exception {
        Path loader = Path.of(JarLauncher.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<Path> libraries =
                Stream.concat(Stream.of(jarOfFiles()), program.jars().stream()).toList();
        Path boot = Packed.springBoot(folder.resolve("boot.jar"), withFiles(program.compiled()), libraries, loader);

        assertThat(found(folder.resolve("master"), "-jar", boot.toString())).isEqualTo(NO_SECRETS);
    }

    @Test
    void secretFiles_onTheOwnersWorker_areThere() throws Exception {
        assertThat(foundOnClassPath(folder.resolve("lender"), withFiles(program.compiled())))
                .isEqualTo(
                        "[words.txt, application.yml, keys/server.p12, max.tokens, db.pass, db.url, shop.name, listed.token]512true in one folder");
    }
}
