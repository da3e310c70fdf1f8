package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.gridspace.testkit.queue.TestRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what {@code gridspace test} runs and reports, in a checkout whose only module has some of the sample classes
 * below.
 */
class TestSummaryTest {
    private static final String CORE = "testing/build/core-system-tests.txt";

    @TempDir
    private Path checkout;

    private record Run(int exitCode, String output) {}

    static class PassingTest {
        @Test
        void first() {
            assertThat(RandomizedTestRuns.runs(10)).isEqualTo(Integer.getInteger("expected.runs", 2));
        }

        @Test
        void second() {
            assumeTrue(false, "no browser");
        }
    }

    static class PassingIT {
        @Test
        void seeds_areSampled() {
            assertThat(RandomizedTestRuns.runs(10)).isEqualTo(2);
        }
    }

    static class FailingIT {
        @Test
        void seeds_areRight() {
            throw new AssertionError("[gridspace verify --seed 7]\n\ntaken twice", new IOException("disk full"));
        }
    }

    static class DyingTest {
        @Test
        void halt() {
            Runtime.getRuntime().halt(1);
        }
    }

    private Path write(String name, String content) throws IOException {
        Files.createDirectories(checkout.resolve(name).getParent());
        return Files.writeString(checkout.resolve(name), content);
    }

    private Run run(List<Class<?>> classes, boolean isSkipFailure, String... arguments) throws Exception {
        write("pom.xml", "<module>space</module>");
        write(
                "space/target/test-jvm.args",
                "-XX:TieredStopAtLevel=1 -cp \"" + System.getProperty("java.class.path") + "\"");
        for (Class<?> each : classes) {
            write("space/src/test/java/" + each.getName().replace('.', '/') + ".java", "");
        }
        var output = new ByteArrayOutputStream();
        int exitCode = TestRun.run(
                new TestRun.Setting(checkout, checkout.resolve("passes"), Instant.now(), isSkipFailure),
                List.of(arguments),
                new PrintStream(output, true, StandardCharsets.UTF_8));
        return new Run(exitCode, output.toString(StandardCharsets.UTF_8).strip());
    }

    @Test
    void allPassed_isSaid() throws Exception {
        Run run = run(List.of(PassingTest.class, FailingIT.class), false);

        assertThat(run.output())
                .containsPattern("s wall +[0-9.]+ s CPU +space \\S+PassingTest")
                .contains("cores were idle", "no browser")
                .endsWith("1 passed, 0 failed, 1 skipped");
        assertThat(run.exitCode()).isZero();
        assertThat(checkout.resolve("testing/testkit/target/reports/test-ids.txt"))
                .content()
                .contains("[method:first()]");
    }

    @Test
    void skippedTest_inContinuousIntegration_failsTheRun() throws Exception {
        assertThat(run(List.of(PassingTest.class), true, "--all", "-Dexpected.runs=10")
                        .exitCode())
                .isEqualTo(1);
    }

    @Test
    void ci_always_runsTheDefaultTestsAndOnlyTheListedSystemTests() throws Exception {
        write(CORE, "# a comment\n\nTestSummaryTest$PassingIT\n");

        Run run = run(List.of(PassingTest.class, PassingIT.class, FailingIT.class), false, "--ci");

        assertThat(run.output()).contains("PassingIT").endsWith("2 passed, 0 failed, 1 skipped");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void ci_skippedTestInContinuousIntegration_failsTheRun() throws Exception {
        write(CORE, "");

        assertThat(run(List.of(PassingTest.class), true, "--ci").exitCode()).isEqualTo(1);
    }

    @Test
    void ci_listedSystemTestIsMissing_isRefused() throws Exception {
        write(CORE, "RenamedIT");

        assertThat(run(List.of(PassingTest.class), false, "--ci"))
                .isEqualTo(new Run(2, "gridspace test: there is no test class or module RenamedIT"));
    }

    @Test
    void processKilled_isAFailureOfItsClass() throws Exception {
        Run run = run(List.of(PassingTest.class, DyingTest.class), false);

        assertThat(run.output())
                .containsPattern("DyingTest\n +the test JVM exited before the class finished")
                .endsWith("1 passed, 1 failed, 1 skipped");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void failure_isListedWithItsLineAndReason() throws Exception {
        Run run = run(List.of(PassingTest.class, FailingIT.class), false, "--all", "-Dexpected.runs=10");

        int line = catchThrowable(new FailingIT()::seeds_areRight)
                .getStackTrace()[0]
                .getLineNumber();
        assertThat(run.output()).endsWith("""
                FailingIT.seeds_areRight (line %d)
                    java.lang.AssertionError: [gridspace verify --seed 7]
                    taken twice
                    Caused by: java.io.IOException: disk full
                1 passed, 1 failed, 1 skipped""".formatted(line));
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void unknownName_isRefused() throws Exception {
        assertThat(run(List.of(PassingTest.class), false, "NoSuchTest"))
                .isEqualTo(new Run(2, "gridspace test: there is no test class or module NoSuchTest"));
    }

    @Test
    void buildFailed_isSaidThoughNoTestDid() throws Exception {
        for (String script : List.of("gridspace", "testing/build/test.sh")) {
            Files.copy(
                    SourceCheckout.file(script),
                    write(script, ""),
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        write("pom.xml", "<module>space</module>");
        for (String program : List.of("mvn", "apt-get", "apt-cache")) {
            Files.setPosixFilePermissions(
                    write("bin/" + program, "#!/bin/sh\nexit 1\n"), PosixFilePermissions.fromString("rwx------"));
        }
        var launcher = new ProcessBuilder(checkout.resolve("gridspace").toString(), "test").redirectErrorStream(true);
        launcher.environment().merge("PATH", checkout.resolve("bin") + File.pathSeparator, (path, bin) -> bin + path);
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = launcher.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("the build failed, so no test has run");
        assertThat(process.waitFor()).isEqualTo(1);
    }
}
