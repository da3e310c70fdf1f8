package org.gridspace.cli.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.examples.SmokeTest;
import org.gridspace.disk.Os;
import org.gridspace.sandbox.runtime.image.Jdk;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs a copy of the working tree with the newest JDK on this machine. */
public class NewestJdkIT {
    @TempDir
    private Path checkout;

    /** Returns the home of the newest JDK, which may be the one that runs the tests. */
    public static Path newestJdk() {
        return Jdk.installed().stream()
                .filter(jdk -> jdk.feature() > Runtime.version().feature()
                        && Files.isExecutable(jdk.home().resolve("bin/javac")))
                .max(Comparator.comparing(Jdk::feature))
                .map(Jdk::home)
                .orElse(Path.of(System.getProperty("java.home")));
    }

    /** Git leaves the target folders of moved modules in a checkout that was built before the move. */
    private void leaveBuildOfAnEarlierLayout() throws IOException {
        Path target = Files.createDirectories(checkout.resolve("worker/target"));
        try (var poms = Files.newDirectoryStream(Launched.DIST.resolve("lib"), "gridspace-worker-*.pom")) {
            Path pom = poms.iterator().next();
            Files.copy(pom, target.resolve(pom.getFileName()));
        }
    }

    @Test
    @Timeout(1_800)
    void checkout_onTheNewestJdk_buildsPassesTheTestsOfObjectGraphsAndRendersTheDemo() throws Exception {
        Os.setMode(checkout, "rwxr-xr-x");
        SourceCheckout.copyTo(checkout);
        leaveBuildOfAnEarlierLayout();
        Path launcher = checkout.resolve("gridspace");

        // The object codec depends on the JDK version more than any other module. Naming ArchitectureTest also compiles
        // the tests of the other modules, and builds the distribution.
        try (Launched tests = Launched.byLauncher(
                launcher, newestJdk(), checkout, "test", "-Dforks=1", "client-lib/codec", "ArchitectureTest")) {
            assertThat(tests.awaitExit(Duration.ofMinutes(25)))
                    .as("%s %s", tests.out(), tests.err())
                    .isZero();
        }
        SmokeTest.requireDemo(launcher, newestJdk(), checkout);
    }
}
