package org.gridspace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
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
    @CsvSource({"90s, PT90S", "1h30m, PT90M", "45, PT45S", "-1, PT-1S"})
    void secondsOptions_acceptUnitsAndBareSeconds(String text, Duration expected) {
        assertThat(parsed(new StorageOptions(), "--replace-after", "--replace-after=" + text))
                .isEqualTo(expected);
        assertThat(parsed(new VerifyOutagesCommand(), "--lease", "--lease=" + text))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"90s, 90000", "1h30m, 5400000", "45, 45", "-1, -1"})
    void millisecondsOptions_acceptUnitsAndBareMilliseconds(String text, long expected) {
        assertThat(parsed(new WriteCommand(), "--lease", "--lease=" + text, "space", "Type"))
                .isEqualTo(expected);
    }
}
