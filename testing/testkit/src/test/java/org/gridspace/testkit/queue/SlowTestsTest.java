package org.gridspace.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.testkit.queue.TestClassResult.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when {@code gridspace test} leaves out a slow class, in a checkout that has only one class. */
class SlowTestsTest {
    private static final String PACKAGE = "space/src/test/java/org/gridspace/testkit/queue/";
    private static final String NAME = "SlowTestsTest$SlowIT";

    @TempDir
    private Path checkout;

    @TempDir
    private Path passes;

    private Instant buildStart = Instant.now().plusSeconds(3_600);

    static class SlowIT {
        @Test
        void workingDirectory_always_isTheModule() {
            assertThat(Path.of("target/test-jvm.args")).exists();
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

    private boolean hasPassed(String... options) throws Exception {
        return records(options).hasPassed(TestClass.findAll(checkout).get(0));
    }

    private void finishWith(Outcome outcome) throws Exception {
        var tests = List.of(
                new TestClassResult.Test("1", "first", Outcome.PASSED, ""),
                new TestClassResult.Test("2", "second", outcome, ""));
        records().update(TestClass.findAll(checkout).get(0), new TestClassResult(tests, Duration.ZERO, Duration.ZERO));
    }

    private PassRecords records(String... options) throws Exception {
        return new PassRecords(
                passes, new SlowTests(checkout).inputsOf(TestClass.findAll(checkout), List.of(options)), buildStart);
    }

    @Test
    void run_afterAPass_leavesTheClassOutExceptForAReleaseOrByName() throws Exception {
        assertThat(runsIt("--all")).isTrue();

        assertThat(runsIt("--all")).isFalse();
        assertThat(runsIt("--release")).isTrue();
        assertThat(runsIt("--all", NAME)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "-Dseed=1, a.UnitTest",
        "--ci, a.UnitTest",
        "--all, a.UnitTest a.SystemIT",
        "--guest, a.guest.BootIT",
        "--release, a.UnitTest a.SystemIT a.guest.BootIT"
    })
    void suite_ofAnOption_hasGuestTestsOnlyForGuestAndRelease(String option, String expected) {
        assertThat(List.of("a.UnitTest", "a.SystemIT", "a.guest.BootIT"))
                .filteredOn(name ->
                        TestRun.isInSuite(new TestClass("space", name, TestClass.ConcurrencyRule.ANY), List.of(option)))
                .containsExactly(expected.split(" "));
    }

    @Test
    void pass_afterAChange_countsOnlyIfTheInputsAreTheSame() throws Exception {
        finishWith(Outcome.PASSED);
        write("README.md", "new");
        write("space/ConsumerCore.java", "new");
        assertThat(hasPassed()).isTrue();
        assertThat(hasPassed("-Dseed=7")).isFalse();

        for (String input : List.of("space/InNoArea.java", "web/page.ts", PACKAGE + "ConsumerRig.java")) {
            Path added = write(input, "new");
            assertThat(hasPassed()).as(input).isFalse();
            Files.delete(added);
        }
        assertThat(hasPassed()).isTrue();
        write("pom.xml", "<module>space</module>\n");
        assertThat(hasPassed()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "SKIPPED"})
    void pass_afterATestHasFailedOrWasSkipped_countsNoMore(Outcome outcome) throws Exception {
        finishWith(Outcome.PASSED);
        finishWith(outcome);

        assertThat(hasPassed()).isFalse();
    }

    @Test
    void pass_afterAnInputWasEditedDuringTheBuild_doesNotCount() throws Exception {
        buildStart = Instant.now().minusSeconds(3_600);
        finishWith(Outcome.PASSED);

        assertThat(hasPassed()).isFalse();
    }

    @Test
    void pass_afterAWeek_countsNoMoreAndIsDeleted() throws Exception {
        finishWith(Outcome.PASSED);
        records().deleteExpired();
        assertThat(hasPassed()).isTrue();
        buildStart = Instant.now().plus(Duration.ofDays(8));

        assertThat(hasPassed()).isFalse();
        records().deleteExpired();
        assertThat(passes).isEmptyDirectory();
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
        "client-lib/space-proxy/src/main/java/org/gridspace/client/ConsumerDriver.java, BadWeekIT, true",
        "client-lib/space-proxy/src/main/java/org/gridspace/client/ConsumerDriver.java, HostileCatalogueIT, false",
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
