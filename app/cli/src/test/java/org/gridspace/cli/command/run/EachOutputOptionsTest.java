package org.gridspace.cli.command.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.console.each.OutputMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class EachOutputOptionsTest {
    @ParameterizedTest
    @CsvSource({"-u --group, GROUPED", "--lb --group, GROUPED", "--group -u, BYTES", "-u --group --lb, LINES"})
    void group_overridesOnlyEarlierOptions(String line, OutputMode mode) {
        EachOutputOptions options = CommandLine.populateCommand(new EachOutputOptions(), line.split(" "));

        assertThat(options.mode(false)).isEqualTo(mode);
    }
}
