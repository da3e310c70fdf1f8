package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VerifyTest {
    @TempDir
    Path folder;

    @Test
    void verify_seeds_saysWhatItDidAndWritesThePageThatIsAskedFor() throws IOException {
        Path page = folder.resolve("history.html");
        Ran ran = Ran.gridspace("verify", "--seeds", "1..3", "--steps", "50", "--html", page.toString());
        assertThat(ran.err()).isEmpty();
        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out()).contains("3 seeds from 1, ").contains("No violations found.");
        assertThat(Files.readString(page))
                .contains("gridspace verify --seed 3 --steps 50 --clients 4 --replicas 3")
                .contains("No violations found.");
    }

    @Test
    void verify_minutes_triesFreshSeeds() {
        Ran ran = Ran.gridspace("verify", "--minutes", "0.005", "--replicas", "1", "--clients", "2");
        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out()).containsPattern("[1-9]\\d* seeds from \\d{13}, ");
    }

    @Test
    void soak_tooShortForEveryKindOfFault_isAMisuse() {
        Ran ran = Ran.gridspace("verify", "soak", "--duration=1s");
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("10 seconds");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--seed=1 --minutes=1",
                "--seeds=5..1",
                "--seeds=x",
                "--minutes=0",
                "--clients=65",
                "--replicas=0",
                "--steps=0"
            })
    void verify_whatMakesNoSense_isAMisuse(String arguments) {
        String[] words = ("verify " + arguments).split(" ");
        Ran ran = Ran.gridspace(words);
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).startsWith("gridspace verify: ");
    }
}
