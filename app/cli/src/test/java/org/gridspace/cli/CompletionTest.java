package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"gridspace pe,peers", "gridspace read --conn,--connect-timeout", "gridspace policy ex,explain"})
    void bash_beginningOfAWord_isCompleted(String typed, String completed) throws Exception {
        assertThat(bash(typed)).contains(completed);
    }

    @Test
    void zsh_usesTheSameScript() {
        assertThat(Ran.gridspace("completion", "ZSH").out())
                .isEqualTo(Ran.gridspace("completion", "bash").out())
                .contains("bashcompinit");
    }

    @Test
    void fish_everyCommandAndOption_hasALineWithItsFirstSentence() {
        assertThat(Ran.gridspace("completion", "fish").out().lines())
                .contains(
                        "complete -c gridspace -n __fish_use_subcommand -a peers -d 'List the trackers, spaces and workers of a grid'",
                        "complete -c gridspace -n '__fish_seen_subcommand_from worker' -l policy -r -F -d 'Java policy file that applies to every task'")
                .allMatch(line -> line.startsWith("complete -c gridspace "));
    }

    /** Returns the completions that bash offers for the last word of a partly typed command line. */
    private String bash(String typed) throws IOException, InterruptedException {
        Path script = Files.writeString(
                folder.resolve("gridspace.bash"),
                Ran.gridspace("completion", "bash").out());
        String[] words = typed.split(" ");
        Process bash = new ProcessBuilder(
                        "bash",
                        "--norc",
                        "-c",
                        "source '" + script + "'; COMP_WORDS=(" + typed + "); COMP_CWORD=" + (words.length - 1)
                                + "; _complete_gridspace; echo \"${COMPREPLY[@]}\"")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String offered = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).isZero();
        return offered.strip();
    }
}
