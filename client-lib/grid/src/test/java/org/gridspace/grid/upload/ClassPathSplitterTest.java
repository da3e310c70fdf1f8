package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.task.file.FolderArchiver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClassPathSplitterTest {
    private static final OwnFileCriteria PROGRAM =
            new OwnFileCriteria(new TreeSet<>(Set.of("com/acme")), new TreeSet<>(Set.of("named.txt", "named.conf")));

    private static final String LICENSE = "META-INF/LICENSE";

    @TempDir
    Path folder;

    private static List<String> files(byte[] jar) throws IOException {
        List<String> names = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
                if (!each.isDirectory()) {
                    names.add(each.getName());
                }
            }
        }
        return names;
    }

    private PrivateFolders privateFolders() throws IOException {
        Path root = folder.toRealPath();
        return new PrivateFolders(List.of(root.resolve("user/own")), root.resolve("user"), root.resolve("project"));
    }

    private ClassPathSplitter part(Path place) throws IOException {
        var elsewhere = new PrivateFolders(List.of(), Path.of("/home/nobody"), Path.of("/"));
        return Files.isDirectory(place)
                ? ClassPathSplitter.ofFolder(
                        FolderContent.list(place, place.equals(folder) ? elsewhere : privateFolders()), PROGRAM)
                : ClassPathSplitter.ofJar(place, PROGRAM);
    }

    private static byte[] jar(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        JarContent.write(new TreeSet<>(files.keySet()), name -> new ByteArrayInputStream(files.get(name)), bytes);
        return bytes.toByteArray();
    }

    private static byte[] jar(String name, byte[] content) throws IOException {
        return jar(Map.of(name, content, "A.class", new byte[0]));
    }

    /** Returns whether untrusted workers get a file from a jar that also has the given classes or {@link #LICENSE}. */
    private boolean isOpen(String name, String content, String... classes) throws IOException {
        Map<String, byte[]> files = new TreeMap<>(Map.of(name, content.getBytes(StandardCharsets.UTF_8)));
        for (String each : classes) {
            files.put(each.equals(LICENSE) ? each : each + ".class", new byte[0]);
        }
        return files(open(Files.write(folder.resolve("some.jar"), jar(files)))).contains(name);
    }

    private Path create(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
        return folder;
    }

    private byte[] open(Path place) throws IOException {
        var bytes = new ByteArrayOutputStream();
        part(place).writeOpen(bytes);
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            words.txt                        | password
            com/acme/teapot.obj              | v 1 2 3
            data/prices.csv                  | name,price
            data/cities.json                 | {"name": "Bern"}
            points.json                      | [1, 2]
            messages.properties              | login.password=Password
            com/acme/words_de.properties     | greeting=Hallo
            templates/login.html             | <input type="password" name="password">
            db/migration/V1.sql              | create table users (password text);
            native/libfast.so.1              | ELF
            icons/key.png                    | PNG
            META-INF/services/com.acme.Key   | com.acme.Impl
            reference.conf                   | password = "changeme"
            """)
    void programsOwnData_isOpen(String name, String content) throws Exception {
        assertThat(isOpen(name, content, "com/acme/Main")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            reference.conf                                  | akka.loglevel = INFO
            org/lib/defaults.xml                            | <a/>
            org/lib/LocalStrings.properties                 | realm.password=missing
            assets/org/lib/table.1000                       | 1 2 3
            META-INF/org/lib/Plugins.dat                    | x
            META-INF/spring.factories                       | a=b
            META-INF/io.netty.versions.properties           | version=1
            lib-jdbc.properties                             | version=1
            core-default.xml                                | <a/>
            linux/amd64/libzstd.so                          | ELF
            """)
    void librarysResource_isOpen_inItsOwnJarAndInAFatJar(String name, String content) throws Exception {
        assertThat(isOpen(name, content, "org/lib/Api", LICENSE)).isTrue();
        assertThat(isOpen(name, content, "org/lib/Api", "com/acme/Main", LICENSE))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            db.properties            | a=b
            stripe.properties        | live.api.key=abc123xyz
            org/tools/db.properties  | password=abc123xyz
            META-INF/persistence.xml | <property name="jdbc.password" value="abc123xyz"/>
            application.yml          | a: b
            """)
    void settings_inAJarOfAnotherProject_areNotOpen(String name, String content) throws Exception {
        assertThat(isOpen(name, content, "org/tools/Helper")).isFalse();
        assertThat(isOpen(name, content, "org/tools/Helper", LICENSE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"partner.yml", "org/tools/mail.properties", "org/tools/blob", "META-INF/mail.xml"})
    void unknownFile_inAJarThatIsNotPublished_isNotOpen(String name) throws Exception {
        assertThat(isOpen(name, "x", "org/tools/Helper")).isFalse();
        assertThat(isOpen(name, "x", "org/tools/Helper", "com/acme/Main")).isFalse();
        assertThat(isOpen(name, "x")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "org/lib/a.p8, x",
        "org/lib/a.jks.bak, x",
        "org/lib/aws.credentials, x",
        "META-INF/services/a.p12, x",
        "org/lib/a.bin, -----BEGIN PRIVATE KEY-----"
    })
    void key_evenInALibrary_isNotOpen(String name, String content) throws Exception {
        assertThat(isOpen(name, content, "org/lib/Api", LICENSE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"WEB-INF/classes/mail.yml", "WEB-INF/web.xml", "WEB-INF/data.txt", "META-INF/mail.xml"})
    void configurationOfAWar_isNotOpen(String name) throws Exception {
        assertThat(isOpen(name, "x", "WEB-INF/classes/com/acme/Main", "org/boot/Launcher", LICENSE))
                .isFalse();
    }

    @Test
    void jarInAMavenRepository_isALibrary_unlessItWasInstalledLocally() throws Exception {
        create("lib/1.0/lib-1.0.pom");
        Path jar = Files.write(
                folder.resolve("lib/1.0/lib-1.0.jar"),
                jar(Map.of("org/lib/Api.class", new byte[0], "org/lib/rules.xml", new byte[0])));
        assertThat(part(jar).trusted()).isEmpty();

        create("lib/maven-metadata-local.xml");
        assertThat(part(jar).trusted()).containsExactly("org/lib/rules.xml");
    }

    @Test
    void libraryWithoutClasses_keepsTheDataInItsPackages() throws Exception {
        assertThat(isOpen("edu/stanford/nlp/models/english.tagger", "x", LICENSE))
                .isTrue();
        assertThat(isOpen("com/acme/english.tagger", "x", LICENSE)).isFalse();
    }

    @Test
    void homeFolder_sendsOnlyTheProgramsFiles() throws Exception {
        create("user/named.txt", "user/named.conf", "user/log4j2.xml", "user/notes.txt", "user/.env");
        create("user/letters/2024/bank.pdf", "user/META-INF/services/a.B");
        String own = ProgramFiles.class.getName().replace('.', '/');
        for (String root : List.of("user/", "user/other/classes/")) {
            create(root + "org/gridspace/grid/upload/table.csv");
            try (var in = ProgramFiles.class.getResourceAsStream("ProgramFiles.class")) {
                Files.copy(in, folder.resolve(root + own + ".class"));
            }
        }
        Path home = folder.resolve("user");

        assertThat(files(open(home)))
                .containsExactly(
                        "META-INF/services/a.B", "named.txt", own + ".class", "org/gridspace/grid/upload/table.csv");
        assertThat(part(home).trusted()).containsExactly("log4j2.xml", "named.conf");
        assertThat(part(home).unsent()).containsExactly(".env", "letters/", "notes.txt", "other/");
    }

    @Test
    void workingDirectory_sendsFilesThatTheProgramDoesNotNameToTrustedWorkers() throws Exception {
        create("project/named.txt", "project/customers.csv", "project/.git/config");
        Path project = folder.resolve("project");

        assertThat(files(open(project))).containsExactly("named.txt");
        assertThat(part(project).trusted()).containsExactly("customers.csv");
        assertThat(part(project).unsent()).containsExactly(".git/");
    }

    @Test
    void applicationResources_areOpenUnlessTheyHoldACredential() throws Exception {
        create("ApplicationResources.properties", "ApplicationResources_de.properties", "application_de.properties");
        Files.writeString(folder.resolve("ApplicationResources_fr.properties"), "db.password=mock-4711");

        assertThat(part(folder).trusted())
                .containsExactly("ApplicationResources_fr.properties", "application_de.properties");
    }

    @Test
    void token_inTheRunningTextOfAResource_isNotOpen() throws Exception {
        assertThat(isOpen("notes.txt", "see the map", "com/acme/Main")).isTrue();
        assertThat(isOpen("notes.txt", "see AIzaMOCKMOCKMOCKMOCKMOCKMOCKMOCKMOCKMOC", "com/acme/Main"))
                .isFalse();
    }

    @Test
    void link_withAHarmlessName_isJudgedByItsTarget() throws Exception {
        create("classes/Main.class", "elsewhere/prod.env", "elsewhere/secrets/a.txt", "elsewhere/b.txt");
        Path classes = folder.resolve("classes");
        Files.createSymbolicLink(classes.resolve("words.txt"), folder.resolve("elsewhere/prod.env"));
        Files.createSymbolicLink(classes.resolve("data"), folder.resolve("elsewhere/secrets"));
        Files.createSymbolicLink(classes.resolve("b.txt"), folder.resolve("elsewhere/b.txt"));

        assertThat(files(open(classes))).containsExactly("Main.class", "b.txt");
    }

    @Test
    void jar_withASecretInANestedJar_goesWithoutThatJar() throws Exception {
        byte[] inner = jar("lib/settings.jar", jar("application.yml", new byte[] {1}));
        byte[] harmless = jar("words.txt", new byte[] {2});
        Path outer = Files.write(
                folder.resolve("app.jar"), jar(Map.of("a.war", inner, "b.jar", harmless, "c.jar", new byte[] {3})));

        assertThat(part(outer).trusted()).containsExactly("a.war", "c.jar");
        assertThat(files(open(outer))).containsExactly("b.jar");
        assertThat(part(folder).trusted()).containsExactly("app.jar");
    }

    @Test
    void jar_withoutSecrets_isSentUnchanged() throws Exception {
        Path library = Files.write(folder.resolve("library.jar"), jar("words.txt", new byte[] {2}));
        assertThat(library).hasBinaryContent(open(library));
    }

    @Test
    void folder_withHiddenFoldersAndKeys_goesToNobody() throws Exception {
        create("Main.class", ".git/config", "a/.ssh/known_hosts", "own/local", "issued/member.pem", "issued/owner");
        Files.createSymbolicLink(folder.resolve("link"), Path.of("own", "local"));
        var privateFolders =
                new PrivateFolders(List.of(folder.toRealPath().resolve("own")), Path.of("/home/nobody"), Path.of("/"));
        ClassPathSplitter part = ClassPathSplitter.ofFolder(FolderContent.list(folder, privateFolders), PROGRAM);
        var bytes = new ByteArrayOutputStream();
        part.writeOpen(bytes);

        assertThat(files(bytes.toByteArray())).containsExactly("Main.class");
        assertThat(part.trusted()).isEmpty();
        assertThat(part.unsent()).containsExactly(".git/", "a/", "issued/", "link", "own/");
    }

    @Test
    void links_intoHiddenFolders_goToNobody() throws Exception {
        create("classes/Main.class", "classes/.git/config", ".kube/config", "data/words.txt");
        Path classes = folder.resolve("classes");
        Files.createSymbolicLink(classes.resolve("repo"), Path.of(".git"));
        Files.createSymbolicLink(classes.resolve("kubeconfig"), folder.resolve(".kube/config"));
        Files.createSymbolicLink(classes.resolve("data"), folder.resolve("data"));

        assertThat(files(open(classes))).containsExactly("Main.class", "data/words.txt");
        assertThat(part(classes).trusted()).isEmpty();
    }

    @Test
    void folder_mountedLikeAConfigMap_goesToTrustedWorkers() throws Exception {
        create("volume/..2026_01_01/rates.txt", "volume/..2026_01_01/tls.key", "volume/..2026_01_01/eu/rates.csv");
        create("volume/..2026_01_01/.git/config", "volume/..other/notes.txt");
        Path volume = folder.resolve("volume");
        Files.createSymbolicLink(volume.resolve("..data"), Path.of("..2026_01_01"));
        for (String name : List.of("rates.txt", "tls.key", "eu")) {
            Files.createSymbolicLink(volume.resolve(name), Path.of("..data", name));
        }
        Files.createSymbolicLink(volume.resolve("config"), Path.of("..data/.git/config"));
        Files.createSymbolicLink(volume.resolve("notes.txt"), Path.of("..other/notes.txt"));
        var trusted = new ByteArrayOutputStream();
        part(volume).writeTrusted(trusted);

        assertThat(files(trusted.toByteArray())).containsExactly("eu/rates.csv", "rates.txt", "tls.key");
        assertThat(files(open(volume))).isEmpty();
    }

    @Test
    void hiddenFiles_inAFolder_areForTrustedWorkers() throws Exception {
        create("Main.class", ".bash_history", "conf/.my.cnf", ".notes.txt");

        assertThat(part(folder).trusted()).containsExactly(".bash_history", ".notes.txt", "conf/.my.cnf");
    }

    @Test
    void hiddenFolder_withALoopOfLinks_doesNotKeepTheRestFromBeingSent() throws Exception {
        create("Main.class", ".wine/system.reg");
        Files.createSymbolicLink(folder.resolve(".wine/z"), folder);

        assertThat(files(open(folder))).containsExactly("Main.class");
    }

    @Test
    void folder_thatIsNamedInsideAHiddenOne_isSent() throws Exception {
        create(".build/classes/Main.class");
        assertThat(files(open(folder.resolve(".build/classes")))).containsExactly("Main.class");
    }

    @Test
    void write_ofTheSameFiles_givesTheSameBytes() throws Exception {
        Path program = Files.createDirectory(folder.resolve("classes"));
        Files.writeString(program.resolve("a.txt"), "1");
        byte[] first = open(program);
        Files.setLastModifiedTime(program.resolve("a.txt"), java.nio.file.attribute.FileTime.fromMillis(5_000_000));

        assertThat(open(program)).isEqualTo(first);
    }

    @Test
    void folder_withASocketAndALinkToNothing_travelsWithoutThem() throws Exception {
        Files.writeString(folder.resolve("Main.class"), "code");
        Files.createSymbolicLink(folder.resolve(".#Main.java"), Path.of("an editor's lock"));
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(folder.resolve("socket")));
            var whole = new ByteArrayOutputStream();
            FolderArchiver.write(folder, whole);

            assertThat(files(whole.toByteArray())).containsExactly("Main.class");
            assertThat(files(open(folder))).containsExactly("Main.class");
            assertThat(PathFingerprint.of(folder).bytes()).isEqualTo(4);
        }
    }
}
