package org.gridspace.cli.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.examples.NewProjectIT;
import org.gridspace.disk.Os;
import org.gridspace.testkit.MarkdownPage;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** Builds a release from a private copy of the working tree, and uses the release as others would. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleaseIT {
    private static final String VERSION = "1.2.3-rc1";
    private static final String URL = "https://example.org/grid?a=1&b=2";
    private static final String SCM = "https://example.org/grid.git";
    private static final String NAME = "Zoë \"Z\" O'Neil & <Söhne> $HOME `id` \\1 %s";
    private static final String EMAIL = "o'neil@example.invalid";
    private static final String ARCHIVE = "gridspace-" + VERSION + "-linux-x86_64";

    /** Replaces the start of the dependencies in a new project. Two of the artifacts get their versions from the BOM. */
    private static final String USE_OF_THE_RELEASE = """
            <repositories><repository><id>gridspace</id><url>%1$s</url></repository></repositories>
            <pluginRepositories><pluginRepository><id>gridspace</id><url>%1$s</url></pluginRepository></pluginRepositories>
            <dependencyManagement><dependencies><dependency>
              <groupId>org.gridspace</groupId><artifactId>gridspace-bom</artifactId><version>%2$s</version>
              <type>pom</type><scope>import</scope>
            </dependency></dependencies></dependencyManagement>
            <dependencies>
              <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-web-ui</artifactId></dependency>
              <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-space</artifactId></dependency>
            """;

    private Path folder;
    private Path release;
    private Path publishersRepository;

    @BeforeAll
    void build(@TempDir Path temporary) throws Exception {
        folder = Os.setMode(temporary, "rwxr-xr-x");
        release = folder.resolve("the release");
        publishersRepository = NewProjectIT.repositoryWithoutOurs(folder);
        SourceCheckout.copyTo(Files.createDirectory(folder.resolve("checkout")));
        run("""
                umask 077
                mkdir "$GNUPGHOME"
                gpg --batch --passphrase '' --quick-generate-key key@example.invalid ed25519 sign
                git -C checkout init -q
                git -C checkout add -A
                git -C checkout -c user.name=Test -c user.email=test@example.invalid -c commit.gpgsign=false commit -q -m Sources
                chmod -R go= checkout
                LC_ALL=C MAVEN_OPTS=-Dmaven.repo.local=%s checkout/packaging/release.sh --key key@example.invalid \\
                  --version %s --url %s --scm %s --name %s --email %s 'the release'
                tar -xpzf 'the release'/%s.tar.gz
                """.formatted(publishersRepository, VERSION, quoted(URL), SCM, quoted(NAME), quoted(EMAIL), ARCHIVE));
    }

    @AfterAll
    void stopKeyAgent() throws Exception {
        run("gpgconf --kill gpg-agent");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Runs a script from a file, so that the locale of this JVM cannot change its text, and returns its output. */
    private List<String> run(String script) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("script"), script);
        List<String> environment = List.of(
                "env",
                "-C",
                folder.toString(),
                "GNUPGHOME=" + folder.resolve("keys"),
                "JAVA_HOME=" + System.getProperty("java.home"));
        try (Launched shell = Launched.shell(environment, "exec sh -e " + file)) {
            assertThat(shell.awaitExit(Launched.LONGEST))
                    .as("%s %s", shell.out(), shell.err())
                    .isZero();
            return shell.out();
        }
    }

    private static List<Path> files(Path tree, String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(file -> file.getFileName().toString().matches(pattern))
                    .toList();
        }
    }

    private static String text(Document pom, String path) throws Exception {
        return XPathFactory.newInstance().newXPath().evaluate("/project/" + path, pom);
    }

    @Test
    void project_withAnEmptyLocalRepository_buildsAgainstTheReleaseAndRunsAJob() throws Exception {
        run("JDK_JAVA_OPTIONS=-Dmaven.repo.local=$PWD/unused " + ARCHIVE + "/bin/gridspace new program");
        Path pom = folder.resolve("program/pom.xml");
        String use = USE_OF_THE_RELEASE.formatted(release.resolve("maven").toUri(), VERSION);
        Files.writeString(pom, Files.readString(pom).replace("<dependencies>", use));

        assertThat(run("mvn -B -ntp --strict-checksums -Dmaven.repo.local=$PWD/empty -f program package"))
                .anyMatch(line -> line.contains(VERSION + ":weave "))
                .anyMatch(line -> line.contains("Tests run: 12, Failures: 0, Errors: 0, Skipped: 0"));
        assertThat(run("\"$JAVA_HOME/bin/java\" -jar program/target/program.jar"))
                .anyMatch(line -> line.startsWith("Primes below "));
    }

    @Test
    void springProjects_withTheReleasesRepository_buildAndPassTheirTests() throws Exception {
        String repository = "-Dmaven.repo.local="
                + NewProjectIT.repositoryWithoutOurs(Files.createDirectory(folder.resolve("spring")));
        assertThat(run("JDK_JAVA_OPTIONS=-Dmaven.repo.local=$PWD/unused " + ARCHIVE
                        + "/bin/gridspace new --spring service 2>&1"))
                .anyMatch(line -> line.contains("<repositories>"));
        run("cp -R checkout/examples/spring-shop shop");

        for (String project : List.of("service", "shop")) {
            Path pom = folder.resolve(project).resolve("pom.xml");
            Files.writeString(
                    pom,
                    Files.readString(pom)
                            .replaceFirst(
                                    "(gridspace-spring-boot-starter</artifactId>\\s*<version>)[^<]+", "$1" + VERSION)
                            .replace(
                                    "<dependencies>",
                                    "<repositories><repository><id>gridspace</id><url>"
                                            + release.resolve("maven").toUri()
                                            + "</url></repository></repositories><dependencies>"));
            assertThat(run("mvn -B -ntp " + repository + " -f " + project + " package"))
                    .anyMatch(line -> line.matches(".*Tests run: [1-9]\\d+, Failures: 0, Errors: 0, Skipped: 0.*"));
        }
        assertThat(files(folder.resolve(ARCHIVE + "/lib"), ".*spring.*")).isEmpty();
    }

    @Test
    void archive_forAUserWhoIsNotRoot_hasTheVersionAndRunsAJob() throws Exception {
        Files.writeString(folder.resolve("Answer.java"), """
                public class Answer {
                    public static void main(String[] args) throws Exception {
                        try (var grid = org.gridspace.grid.Grid.local(1); var pool = grid.executor("answer")) {
                            System.out.append("answer " + pool.submit(() -> 6 * 7).get()).println();
                        }
                    }
                }
                """);

        // The first run creates a class archive in the background. That process inherits descriptor 3, so cat waits for
        // it.
        assertThat(run("""
                        mkdir home
                        [ "$(id -u)" != 0 ] || { chown 61003 home && set -- setpriv --reuid=61003 --regid=61003 --clear-groups; }
                        set -- "$@" env -i -C home "HOME=$PWD/home" "JAVA_HOME=$JAVA_HOME" PATH=/usr/bin:/bin "$PWD/%s/bin/gridspace"
                        "$@" --version
                        "$@" run ../Answer.java 3>&1 | cat
                        """.formatted(ARCHIVE))).contains("gridspace " + VERSION, "answer 42");
    }

    @Test
    void repository_everyArtifact_hasWhatMavenCentralRequires() throws Exception {
        List<Path> poms = files(release, ".*\\.pom");
        assertThat(poms)
                .filteredOn(pom -> !pom.endsWith("gridspace-spring-boot-starter-" + VERSION + ".pom"))
                .hasSize(poms.size() - 1)
                .extracting(Path::getFileName)
                .containsExactlyInAnyOrderElementsOf(files(folder.resolve(ARCHIVE), ".*\\.pom").stream()
                        .map(Path::getFileName)
                        .toList());
        for (Path file : poms) {
            Document pom =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
            assertThat(text(pom, "version")).isEqualTo(VERSION);
            assertThat(text(pom, "name")).startsWith("Gridspace ");
            assertThat(text(pom, "description")).isNotBlank();
            assertThat(text(pom, "licenses/license/name")).isEqualTo("Apache-2.0");
            assertThat(text(pom, "url")).isEqualTo(URL);
            assertThat(text(pom, "scm/url")).isEqualTo(SCM);
            assertThat(text(pom, "scm/connection")).isEqualTo("scm:git:" + SCM);
            assertThat(text(pom, "developers/developer/name")).isEqualTo(NAME);
            assertThat(text(pom, "developers/developer/email")).isEqualTo(EMAIL);
            boolean isBom = text(pom, "packaging").equals("pom");
            for (String end : isBom ? List.of(".pom") : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")) {
                for (String proof : List.of("", ".md5", ".sha1", ".asc")) {
                    assertThat(Path.of(file.toString().replaceFirst("\\.pom$", end + proof)))
                            .isNotEmptyFile();
                }
            }
        }
    }

    @Test
    void debianPackage_hasThePublishersValues() throws Exception {
        assertThat(run("dpkg-deb --field 'the release/gridspace_1.2.3~rc1_all.deb'"))
                .contains("Version: 1.2.3~rc1", "Maintainer: " + NAME + " <" + EMAIL + ">", "Homepage: " + URL);
    }

    @Test
    void archive_linksOfItsPages_leadSomewhere() throws Exception {
        assertThat(files(folder.resolve(ARCHIVE), ".*\\.md"))
                .isNotEmpty()
                .map(MarkdownPage::of)
                .allSatisfy(
                        page -> assertThat(page.links()).as("%s", page.file()).allMatch(page::leadsSomewhere));
    }

    @Test
    void archiveAndDebianPackage_haveTheManualAsASite() throws Exception {
        assertThat(folder.resolve(ARCHIVE + "/manual/index.html")).content().contains(VERSION);
        assertThat(run("dpkg-deb --contents 'the release'/*.deb"))
                .anyMatch(line -> line.endsWith("/usr/share/doc/gridspace/manual/index.html"));
    }

    @Test
    void checksumsAndSignatures_ofAllFiles_verify() throws Exception {
        int count = files(release, ".*\\.(jar|pom|tar\\.gz|deb)").size();

        assertThat(run("cd 'the release' && sha256sum --check SHA256SUMS")).hasSize(count);
        assertThat(run("find 'the release' -name '*.asc' -exec gpg --status-fd 1 --verify-files {} +"))
                .filteredOn(line -> line.startsWith("[GNUPG:] GOODSIG "))
                .hasSize(count + 1);
    }

    @Test
    void centralBundle_hasSignaturesAndChecksums_andOnlyFoldersWithAPom() throws Exception {
        List<String> names = run("\"$JAVA_HOME/bin/jar\" -tf 'the release/central-bundle.zip'");

        assertThat(names)
                .anyMatch(name -> name.endsWith(".jar.asc"))
                .anyMatch(name -> name.endsWith(".pom.sha1"))
                .allMatch(name -> names.stream()
                        .anyMatch(pom -> pom.endsWith(".pom")
                                && Path.of(pom).getParent().equals(Path.of(name).getParent())));
    }

    @Test
    void versionOfTheCheckout_isNowhereInTheRelease() throws Exception {
        assertThat(run("""
                        old=$(sed -n 's,^  <version>\\(.*\\)</version>,\\1,p' checkout/pom.xml)
                        mkdir contents
                        for jar in "$PWD/%1$s"/lib/gridspace-*.jar; do (cd contents && "$JAVA_HOME/bin/jar" -xf "$jar"); done
                        find 'the release' %1$s -name "*$old*"
                        grep -rlF "$old" 'the release' %1$s contents || true
                        """.formatted(ARCHIVE))).isEmpty();
    }

    @Test
    void build_leavesTheCheckoutAloneAndInstallsNothing() throws Exception {
        assertThat(run("git -C checkout status --porcelain --ignored")).isEmpty();
        assertThat(files(publishersRepository, "gridspace-.*\\.(jar|pom)|maven-metadata-local\\.xml"))
                .isEmpty();
    }
}
