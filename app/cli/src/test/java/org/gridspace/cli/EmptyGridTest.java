package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands that show all spaces in a grid that has none. */
class EmptyGridTest {
    @ParameterizedTest
    @ValueSource(strings = {"queues", "stats"})
    void command_withoutAnySpace_exitsAsUnreachable(String command) throws Exception {
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback())) {
            Ran ran = Ran.gridspace(command, "--tracker", tracker.address().toString());

            assertThat(ran.err()).contains("no space is registered");
            assertThat(ran.exitCode()).isEqualTo(ExitCode.UNREACHABLE.number());
        }
    }
}
