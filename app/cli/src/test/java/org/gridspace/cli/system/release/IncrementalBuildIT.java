package org.gridspace.cli.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Edits a copy of the working tree between runs of {@code gridspace test}. The edited class has a constant, which the
 * compiler copies into a test in another module, and it reaches that module through the shaded client jar.
 */
class IncrementalBuildIT {
    private static final String PROBE = "client-lib/protocol/src/main/java/org/gridspace/common/Probe.java";
    private static final String RESOURCE = "client-lib/protocol/src/main/resources/probe.txt";
    private static final String PROBE_TEST = "policy/src/test/java/ProbeTest.java";

    @TempDir
    private Path checkout;

    private void writeProbe(int value) throws IOException {
        Files.writeString(
                checkout.resolve(PROBE),
                "package org.gridspace.common; public interface Probe { int VALUE = " + value + "; }");
    }

    /** Runs {@code gridspace test}, and returns the build's log. */
    private String test(int expectedExitCode, String... arguments) throws Exception {
        Path java = Path.of(System.getProperty("java.home"));
        try (Launched run = Launched.byLauncher(checkout.resolve("gridspace"), java, checkout, arguments)) {
            assertThat(run.awaitExit(Launched.LONGEST))
                    .as("%s %s", run.out(), run.err())
                    .isEqualTo(expectedExitCode);
        }
        return Files.readString(checkout.resolve("testing/testkit/target/build.log"));
    }

    @Test
    @Timeout(1_800)
    void test_ofOneClass_compilesOnlyWhatHasChangedAndSeesEveryEdit() throws Exception {
        SourceCheckout.copyTo(checkout);
        writeProbe(1);
        Files.createDirectories(checkout.resolve(RESOURCE).getParent());
        Files.createFile(checkout.resolve(RESOURCE));
        Files.writeString(checkout.resolve(PROBE_TEST), """
                class ProbeTest {
                    @org.junit.jupiter.api.Test
                    void value() {
                        assert org.gridspace.common.Probe.VALUE == Integer.getInteger("expected");
                        assert (ProbeTest.class.getResource("/probe.txt") == null) == Boolean.getBoolean("deleted");
                    }
                }""");
        assertThat(test(0, "test", "-Dexpected=1", "ProbeTest"))
                .contains("Compiling")
                .doesNotContain("gridspace-engine");

        assertThat(test(0, "test", "-Dexpected=1", "ProbeTest")).doesNotContain("Compiling", "Building jar");

        writeProbe(2);
        test(0, "test", "BackoffTest"); // builds the edit, but not the modules that depend on it
        test(0, "test", "-Dexpected=2", "ProbeTest");

        Files.delete(checkout.resolve(RESOURCE));
        test(0, "test", "-Dexpected=2", "-Ddeleted=true", "ProbeTest");

        Files.delete(checkout.resolve(PROBE));
        assertThat(test(1, "test", "-Dexpected=2", "ProbeTest")).contains("ProbeTest.java", "cannot find symbol");
    }
}
