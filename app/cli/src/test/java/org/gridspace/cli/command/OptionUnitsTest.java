package org.gridspace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Objects;
import org.gridspace.cli.command.check.VerifyOutagesCommand;
import org.gridspace.cli.command.entry.WriteCommand;
import org.gridspace.cli.command.service.NodeOptions;
import org.gridspace.cli.command.service.StorageOptions;
import org.gridspace.cli.node.NodeConfig;
import org.gridspace.discovery.GridNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class OptionUnitsTest {
    private static Object parsed(Object command, String option, String... arguments) {
        var line = new CommandLine(command);
        line.parseArgs(arguments);
        return line.getCommandSpec().findOption(option).getValue();
    }

    @Test
    void sizes_withCommonSpellings_areAccepted() {
        NodeConfig config = CommandLine.populateCommand(new NodeOptions(), "--memory", "2 GB", "--log-size", "512mb")
                .toConfig();

        assertThat(config.logBytes()).isEqualTo(512L << 20);
        assertThat(Objects.requireNonNull(config.worker())
                        .apply(GridNetwork.loopback())
                        .memory())
                .isEqualTo(2L << 30);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "8, 8000",
        "1.5, 1500",
        ".5, 500",
        ".5m, 30000",
        "0.30000000000000004, 300",
        "0.0000000001ms, 1",
        "999999999d, 86399999913600000",
        "1h30m, 5400000",
        "2 min, 120000"
    })
    void timeoutOfCommands_acceptsDurationsAndFractionsOfSeconds(String text, long millis) {
        assertThat(ChildProcesses.millis("--timeout", text)).isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({"90s, PT90S", "1h30m, PT90M", "45, PT45S", "-1, PT-1S"})
    void secondsOptions_acceptUnitsAndBareSeconds(String text, Duration expected) {
        assertThat(parsed(new StorageOptions(), "--replace-after", "--replace-after=" + text))
                .isEqualTo(expected);
        assertThat(parsed(new VerifyOutagesCommand(), "--lease", "--lease=" + text))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90s, 90000", "1h30m, 5400000", "45ms, 45", "0, 0", "-1, -1"})
    void millisecondsOptions_acceptUnitsAndZero(String text, long expected) {
        assertThat(parsed(new WriteCommand(), "--lease", "--lease=" + text, "space", "Type"))
                .isEqualTo(expected);
    }

    @Test
    void lease_withoutAUnit_isRefused() {
        assertThatThrownBy(() -> parsed(new WriteCommand(), "--lease", "--lease=3600", "space", "Type"))
                .hasMessageContainingAll("--lease", "3600s");
    }
}
