package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs commands whose output cannot be written, against a space in this process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailedOutputTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private TrackerServer tracker;
    private SpaceHost host;

    @BeforeAll
    void start() throws Exception {
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        host = SpaceHost.start(
                new SpaceHostConfig("shop", GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0));
        assertThat(host.awaitRegistered(LONG)).isTrue();
    }

    @AfterAll
    void stop() throws Exception {
        host.close();
        tracker.close();
    }

    private String[] line(String command, String... arguments) {
        return Stream.concat(
                        Stream.of(command, "--tracker", tracker.address().toString(), "shop"), Stream.of(arguments))
                .toArray(String[]::new);
    }

    private static Ran withoutOutput(String... args) {
        var out = new PrintWriter(new Writer() {
            @Override
            public void write(char[] text, int start, int length) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
        var err = new StringWriter();
        return new Ran(GridspaceCommand.execute(out, new PrintWriter(err, true), args), "", err.toString());
    }

    @Test
    void take_thatCannotPrint_failsAndLeavesTheEntryInItsPlace() {
        Ran.gridspace(line("write", "Job", "name=string:first"));
        Ran.gridspace(line("write", "Job", "name=string:second"));

        for (Ran failed : List.of(withoutOutput(line("take", "Job")), withoutOutput(line("take", "Job", "--json")))) {
            assertThat(failed.exitCode()).isEqualTo(1);
            assertThat(failed.err()).contains("stays in the space");
        }

        assertThat(Ran.gridspace(line("take", "Job")).out().lines()).containsExactly("Job", "  name=\"first\"");
        assertThat(Ran.gridspace(line("take", "Job")).out()).contains("second");
        assertThat(Ran.gridspace(line("read", "Job")).err()).contains("nothing matched");
    }

    @Test
    void watch_thatCannotPrint_ends() {
        var watching = CompletableFuture.supplyAsync(() -> withoutOutput(line("watch", "Tick")));

        Awaitility.await().atMost(LONG).until(() -> {
            Ran.gridspace(line("write", "Tick", "name=string:next"));
            return watching.isDone();
        });

        assertThat(watching.join().err()).contains("Watching").doesNotContain("lost the session");
    }
}
