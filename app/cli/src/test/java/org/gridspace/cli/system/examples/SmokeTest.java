package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import net.jini.core.lease.Lease;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Unpacked;
import org.gridspace.cli.system.storage.KeptGrid.Kept;
import org.gridspace.grid.Grid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the demo and a durable space end to end through the launcher of an unpacked archive, on the JDK that runs the
 * tests.
 */
public class SmokeTest {
    /** Matches the warnings that the JVM itself prints. */
    private static final String JVM_WARNING = "(WARNING: |OpenJDK |\\[[0-9.]+s\\]\\[).*";

    private static Unpacked archive;

    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack(@TempDir Path home) throws Exception {
        archive = Unpacked.into(home);
    }

    /** Runs a small demo, and checks its picture, its sandbox level, and that the JVM has printed nothing. */
    public static void requireDemo(Path launcher, Path javaHome, Path folder) throws Exception {
        try (Launched demo = Launched.byLauncher(
                launcher, javaHome, folder, "demo", "raytracer", "--width", "120", "--height", "90", "--round", "0")) {
            assertThat(demo.awaitExit(Launched.LONGEST)).as("%s", demo.err()).isZero();
            assertThat(ImageIO.read(folder.resolve("raytracer.png").toFile()).getWidth())
                    .isEqualTo(120);
            assertThat(demo.err())
                    .filteredOn(line -> !line.contains("Picked up ")) // caused by the user's JAVA_TOOL_OPTIONS
                    .allMatch(line -> line.matches("raytracer \\[[#.]+] \\d+ % .*"));
            assertThat(demo.out()).noneMatch(line -> line.matches(JVM_WARNING));
            if (Files.isExecutable(Path.of("/usr/bin/bwrap"))) {
                assertThat(demo.out()).last().asString().contains("sandbox level full");
            }
        }
    }

    @Test
    void demo_rendersItsPictureWithoutWarnings() throws Exception {
        requireDemo(archive.launcher(), Path.of(System.getProperty("java.home")), folder);
    }

    @Test
    void durableSpace_killedAndStartedAgain_hasItsEntries() throws Exception {
        try (Launched tracker = archive.start(folder, "tracker", "--port", "0", "--http", "0")) {
            String uri = tracker.awaitReady().get(3);
            String[] space = {"space", "kept", "--data", "data", "--tracker", uri.substring("jini://".length())};
            try (Launched host = archive.start(folder, space)) {
                host.awaitReady();
                try (Grid grid = Grid.connect(uri + "/kept")) {
                    grid.space().write(new Kept(7, "before"), null, Lease.FOREVER);
                }
                host.kill();
                host.awaitExit(Launched.LONGEST);
            }
            try (Launched host = archive.start(folder, space)) {
                host.awaitReady();
                try (Grid grid = Grid.connect(uri + "/kept")) {
                    assertThat(((Kept) grid.space().take(new Kept(null, "before"), null, 0)).number)
                            .isEqualTo(7);
                }
                assertThat(host.err()).noneMatch(line -> line.matches(JVM_WARNING));
            }
            assertThat(tracker.err()).noneMatch(line -> line.matches(JVM_WARNING));
        }
    }
}
