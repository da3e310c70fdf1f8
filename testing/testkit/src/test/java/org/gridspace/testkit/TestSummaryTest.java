package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code gridspace test} says in the end, in a checkout whose Maven only leaves reports. */
class TestSummaryTest {
    private static final String REPORTS = "space/target/surefire-reports";
    private static final String PASSED = "printf 'Tests run: 3, Failures: 0, Errors: 0, Skipped: 1, Time' > " + REPORTS
            + "/org.gridspace.ATest.txt\n";

    @TempDir
    private Path checkout;

    @BeforeEach
    void copyLauncher() throws IOException {
        Files.copy(Checkout.file("gridspace"), checkout.resolve("gridspace"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createDirectory(checkout.resolve("bin"));
        for (String installer : List.of("apt-get", "apt-cache")) {
            program(installer, "");
        }
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(checkout.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** All that is said, and the exit code. */
    private List<String> test(String maven) throws Exception {
        program("mvn", "mkdir -p " + REPORTS + "\n" + maven);
        var launcher = new ProcessBuilder(checkout.resolve("gridspace").toString(), "test").redirectErrorStream(true);
        launcher.environment().merge("PATH", checkout.resolve("bin") + File.pathSeparator, (path, bin) -> bin + path);
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        launcher.environment().remove("CI");
        Process process = launcher.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return List.of(said.strip(), Integer.toString(process.waitFor()));
    }

    @Test
    void allPassed_isSaid() throws Exception {
        List<String> result = test(PASSED);
        assertThat(result.get(0)).endsWith("2 passed, 0 failed, 1 skipped");
        assertThat(result.get(1)).isEqualTo("0");
    }

    @Test
    void processKilled_isAFailureOfItsClass() throws Exception {
        List<String> result = test(PASSED + "touch " + REPORTS + "/org.gridspace.BTest.running\nexit 1\n");
        assertThat(result.get(0))
                .contains("org.gridspace.BTest: its process ended")
                .endsWith("2 passed, 1 failed, 1 skipped");
        assertThat(result.get(1)).isEqualTo("1");
    }

    @Test
    void failure_isListedWithItsReason() throws Exception {
        String report = String.join(
                "\\n",
                "Tests run: 2, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 1 s <<< FAILURE! -- in org.gridspace.BTest",
                "org.gridspace.BTest.seeds_areRight -- Time elapsed: 0.1 s <<< FAILURE!",
                "java.lang.AssertionError: ",
                "[gridspace verify --seed 7] ",
                "",
                "Expecting empty but was: [taken twice]",
                "\\tat org.gridspace.BTest.seeds_areRight(BTest.java:7)",
                "");
        List<String> result = test("printf '" + report + "' > " + REPORTS + "/org.gridspace.BTest.txt\n");
        assertThat(result.get(0)).endsWith("""
                        failed: org.gridspace.BTest.seeds_areRight
                            java.lang.AssertionError:\s
                            [gridspace verify --seed 7]\s
                            Expecting empty but was: [taken twice]
                        1 passed, 1 failed, 0 skipped""");
        assertThat(result.get(1)).isEqualTo("1");
    }

    @Test
    void buildFailed_isSaidThoughNoTestDid() throws Exception {
        List<String> result = test(PASSED + "exit 1\n");
        assertThat(result.get(0)).endsWith("not all tests have run; Maven says above why");
        assertThat(result.get(1)).isEqualTo("1");
    }
}
