package org.gridspace.testkit;

import java.time.Duration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.gridspace.testkit.queue.SlowTests;
import org.gridspace.testkit.queue.TestClass;
import org.gridspace.testkit.queue.TestRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when {@code gridspace test} leaves out a slow class, in a checkout that has only one class. */
class SlowTestsTest {
    private static final String PACKAGE = "space/src/test/java/org/gridspace/testkit/";
    private static final String NAME = "SlowTestsTest$SlowIT";

    @TempDir
    private Path checkout;

    @TempDir
    private Path passes;

    private Instant buildStart = Instant.now().plusSeconds(3_600);

    static class SlowIT {
        @Test
        void machine_isInOrder() {
            assumeTrue(Files.notExists(Path.of("target/no-browser")));
            assertThat(Path.of("target/bad-day")).doesNotExist();
        }
    }

    @BeforeEach
    void createCheckout() throws Exception {
        write("pom.xml", "<module>space</module>");
        write(".gitignore", "target");
        write(SlowTests.FILE, "manual = **.md\nconsumers = **/Consumer*\nweb = web/**\n" + NAME + " : rest web");
        write(PACKAGE + NAME + ".java", "");
        write(
                "space/target/test-jvm.args",
                "-XX:TieredStopAtLevel=1 -cp \"" + System.getProperty("java.class.path") + "\"");
        assertThat(new ProcessBuilder("git", "init", "-q", checkout.toString())
                        .start()
                        .waitFor())
                .isZero();
    }

    private Path write(String name, String content) throws IOException {
        Files.createDirectories(checkout.resolve(name).getParent());
        return Files.writeString(checkout.resolve(name), content);
    }

    private boolean runsIt(String... arguments) throws Exception {
        var output = new ByteArrayOutputStream();
        TestRun.run(
                new TestRun.Setting(checkout, passes, buildStart, false),
                List.of(arguments),
                new PrintStream(output, true, StandardCharsets.UTF_8));
        String text = output.toString(StandardCharsets.UTF_8);
        boolean hasRun = text.contains("[  1/1]");
        assertThat(text.contains("--release runs them again: " + NAME)).as(text).isEqualTo(!hasRun);
        return hasRun;
    }

    @Test
    void all_afterAPass_runsTheClassOnlyIfAnInputHasChanged() throws Exception {
        assertThat(runsIt("--all")).isTrue();
        write("README.md", "new");
        write("space/ConsumerCore.java", "new");
        assertThat(runsIt("--all")).isFalse();

        for (String input : List.of("space/InNoArea.java", "web/page.ts", PACKAGE + "ConsumerRig.java")) {
            Path added = write(input, "new");
            assertThat(runsIt("--all")).as(input).isTrue();
            Files.delete(added);
        }
        assertThat(runsIt("--all")).isFalse();
        write("pom.xml", "<module>space</module>\n");
        assertThat(runsIt("--all")).isTrue();
    }

    @Test
    void passedClass_withReleaseOrByNameOrWithOtherProperties_runs() throws Exception {
        runsIt("--all");

        assertThat(runsIt("--release")).isTrue();
        assertThat(runsIt("--all", NAME)).isTrue();
        assertThat(runsIt("--all", "-Dseed=7")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"bad-day", "no-browser"})
    void all_afterTheClassHasFailedOrWasSkipped_runsItDespiteAnEarlierPass(String trouble) throws Exception {
        runsIt("--all");
        write("space/target/" + trouble, "");
        runsIt("--release");

        assertThat(runsIt("--all")).isTrue();
    }

    @Test
    void all_afterAnInputWasEditedDuringTheBuild_runsTheClassAgain() throws Exception {
        buildStart = Instant.now().minusSeconds(3_600);
        runsIt("--all");

        assertThat(runsIt("--all")).isTrue();
    }

    @Test
    void all_overAWeekAfterThePass_runsTheClassAgain() throws Exception {
        runsIt("--all");
        buildStart = Instant.now().plus(Duration.ofDays(8));

        assertThat(runsIt("--all")).isTrue();
    }

    @Test
    void list_withAnUnknownArea_isRefused() throws Exception {
        write(SlowTests.FILE, NAME + " : consumer");

        assertThatThrownBy(() -> new SlowTests(checkout)).hasMessageContaining(": consumer");
    }

    @Test
    void projectsList_always_namesOnlyExistingSystemTests() throws Exception {
        assertThat(TestClass.findAll(SourceCheckout.root()))
                .filteredOn(TestClass::isSystemTest)
                .extracting(TestClass::simpleName)
                .containsAll(new SlowTests(SourceCheckout.root()).names());
    }

    @ParameterizedTest
    @CsvSource({
        "client-lib/space-proxy/src/main/java/org/gridspace/client/ThreadConsumer.java, BadWeekIT, true",
        "client-lib/space-proxy/src/main/java/org/gridspace/client/ThreadConsumer.java, HostileCatalogueIT, false",
        "client-lib/space-proxy/src/main/java/org/gridspace/client/session/Session.java, HostileCatalogueIT, true",
        "client-lib/grid/src/main/java/org/gridspace/grid/consume/HandlerTasks.java, EachIT, false",
        "app/cli/src/main/java/org/gridspace/console/each/StreamParts.java, EachIT, true",
        "client-lib/grid/src/main/java/org/gridspace/junit/GridTest.java, NewProjectIT, true",
        "README.md, WaysToStartIT, true",
        "docs/tutorial.md, TutorialIT, true",
        "docs/tutorial.md, BadWeekIT, false",
        "space-server/web-ui/web/package.json, WebLintersIT, true",
        "gridspace, ReleaseIT, true"
    })
    void projectsList_always_givesClassesTheInputsThatTheyUse(String file, String name, boolean isInput)
            throws Exception {
        var test = new TestClass("space", name, TestClass.ConcurrencyRule.ANY);

        assertThat(SourceCheckout.file(file)).exists();
        assertThat(new SlowTests(SourceCheckout.root()).isInput(file, test)).isEqualTo(isInput);
    }
}
