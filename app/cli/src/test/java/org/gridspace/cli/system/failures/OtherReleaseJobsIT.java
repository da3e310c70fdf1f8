package org.gridspace.cli.system.failures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a job fails with the remedy unless its master, its host and its workers run one release. */
@Timeout(1_800) // may have to build the previous release first
class OtherReleaseJobsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program prints its results
    private static final String PROGRAM = """
            import java.util.List;
            import org.gridspace.client.*;
            import org.gridspace.grid.*;

            public class Program {
                record Work(int number) {}
                record Done(int number) {}

                public static void main(String[] args) throws Exception {
                    try (Grid grid = Grid.connect(args[0]); GridExecutor pool = grid.executor("answer")) {
                        TypedSpace space = grid.typedSpace();
                        space.write(new Work(1), TypedSpace.FOREVER);
                        try (var consumer = space.consume(Query.of(Work.class), 1, work -> List.of(new Done(2)))) {
                            System.out.println(space.take(Query.of(Done.class), TypedSpace.FOREVER).get());
                        }
                        System.out.println(pool.submit(() -> 42).get());
                    }
                }
            }
            """;

    private enum Release {
        PREVIOUS,
        CURRENT
    }

    private final List<Launched> all = new ArrayList<>();

    @TempDir
    private Path folder;

    private String tracker = "";

    @BeforeEach
    void startTracker() {
        List<String> ready =
                start(Release.CURRENT, "tracker", "--port", "0", "--http", "0").awaitReady();
        tracker = ready.get(3).substring("jini://".length());
    }

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
    }

    private Launched start(Release release, String... args) {
        Path dist = release == Release.PREVIOUS ? PreviousRelease.dist() : Launched.DIST;
        List<String> image = List.of("-Dgridspace.sandbox.image=" + dist.resolve("runtime-image"));
        Launched launched = Launched.gridspaceOn(dist.resolve("lib") + "/*", image, args);
        all.add(launched);
        return launched;
    }

    /** Starts a host and a worker, and returns the worker. */
    private Launched startGrid(Release ofHost, Release ofWorker) throws IOException {
        Path policy = Files.writeString(folder.resolve("nothing.policy"), "grant {\n};\n");
        Launched host = start(ofHost, "space", "shop", "--tracker", tracker);
        Launched worker = start(ofWorker, "worker", "--tracker", tracker, "--slots=1", "--policy=" + policy);
        host.awaitReady();
        worker.awaitReady();
        return worker;
    }

    /** Checks that a program can use entries and consume them on threads, and that its task fails with the given cause. */
    private void requireRefusal(Release release, String cause) throws Exception {
        Path source = Files.writeString(folder.resolve("Program.java"), PROGRAM);
        Launched program = start(release, "run", source.toString(), "jini://" + tracker + "/shop");

        assertThat(program.awaitExit(PATIENCE)).as("%s", program.err()).isNotZero();
        assertThat(program.out()).as("%s", program.err()).containsExactly("Done[number=2]");
        assertThat(String.join("\n", program.err())).contains(cause, "jobs need one release");
    }

    @Test
    void previousMaster_onACurrentGrid_isRefusedByTheHost() throws Exception {
        startGrid(Release.CURRENT, Release.CURRENT);

        requireRefusal(Release.PREVIOUS, "this process uses an earlier release");
    }

    @Test
    void previousMasterAndHost_withACurrentWorker_areRefusedByTheWorker() throws Exception {
        startGrid(Release.PREVIOUS, Release.CURRENT);

        requireRefusal(Release.PREVIOUS, "the worker runs a later release");
    }

    @Test
    void currentMaster_onAPreviousGrid_refusesTheHost() throws Exception {
        startGrid(Release.PREVIOUS, Release.PREVIOUS);

        requireRefusal(Release.CURRENT, "host runs an earlier release");
    }

    @Test
    void currentMasterAndHost_withAPreviousWorker_refuseTheWorker() throws Exception {
        startGrid(Release.CURRENT, Release.PREVIOUS);

        requireRefusal(Release.CURRENT, "workers run another release");
    }
}
