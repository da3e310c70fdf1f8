package org.gridspace.cli.command.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class LaunchOptionsTest {
    private static LaunchSettings parse(String... args) throws Exception {
        return CommandLine.populateCommand(new LaunchOptions(), args)
                .workers(false)
                .settings();
    }

    @Test
    void slurm_takesOptionsAsItsValueAndSshAsItsLogin() throws Exception {
        LaunchSettings settings = parse(
                "--slurm",
                "--slots -c 32 --comment=\"it's \\\"it\\\"\" '$x y' a\\ b ''",
                "--ssh",
                "login",
                "--workers",
                "0..20");

        assertThat(settings.list(Key.WORDS))
                .containsExactly("--slots", "-c", "32", "--comment=it's \"it\"", "$x y", "a b", "");
        assertThat(settings.text(Key.VIA)).contains("login");
        assertThat(settings.number(Key.MAX, 0)).isEqualTo(20);
    }

    @Test
    void ssh_collectsAllHosts() throws Exception {
        assertThat(parse("--ssh", "attic, elm", "--ssh=ada@oak").list(Key.WORDS))
                .containsExactly("attic", "elm", "ada@oak");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--slots 2|require --ssh",
                "--ssh a --workers 3-4|0..20",
                "--ssh a --workers 4..3|4..3",
                "--ssh a,b --slurm x|one machine",
                "--slurm x --kubernetes y|only one",
                "--launch-with \"sh|not closed"
            })
    void mistake_isNamed(String line, String message) {
        assertThatThrownBy(() -> parse(line.split(" "))).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"0..10, 2, 40", "0..10, 0, 10", "10, 2, 8"})
    void totalSlots_countsOnlyARangeAtItsLargest(String workers, int present, int total) {
        LaunchOptions options = CommandLine.populateCommand(new LaunchOptions(), "--workers", workers);

        assertThat(options.totalSlots(IntStream.of(2, 6).limit(present))).isEqualTo(total);
    }
}
