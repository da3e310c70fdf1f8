package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gridspace.disk.Os;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests profiles in a session without a terminal, as ssh provides one. */
class LoginShellIT {
    @TempDir
    private Path home;

    private Shell shell;

    @AfterEach
    void stop() {
        shell.kill();
    }

    private void logIn(String account, String path, String... setup) throws IOException {
        shell = new Shell(
                List.of(
                        "setsid",
                        "env",
                        "-i",
                        "-C",
                        home.toString(),
                        "HOME=" + home,
                        "SHELL=" + account,
                        "PATH=" + path,
                        "/bin/sh"),
                Map.of(),
                line -> false);
        LoginShell.enter(shell, List.of(setup));
    }

    private String expand(String text) throws IOException {
        shell.run("say " + text);
        return shell.answer();
    }

    /** Writes a stand-in for another shell, which has a variable and a function of its own. */
    private Path otherShell() throws IOException {
        return Os.setMode(Files.writeString(home.resolve("zsh"), """
                #!/bin/sh
                export OTHER="it's
                other"
                only_there() { export TOOL=$1; }
                for last; do :; done
                eval "$last"
                """), "rwx------");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec ~/zsh",
                "\\exec ~/zsh",
                "exec tmux-that-is-missing",
                "sh; exit",
                "read answer; echo Welcome; cd /",
                "set -u; alias rm=false",
                "[ \"$(exec echo a)\" = a ] || unset -f conda",
                "sleep 5 &"
            })
    void setup_knowsTheFunctionsOfAnInteractiveShell_whateverTheProfileDoesNext(String end) throws IOException {
        otherShell();
        Files.writeString(
                home.resolve(".bashrc"), "case $- in *i*) ;; *) return ;; esac\nconda() { export TOOL=$2; }\n");
        Files.writeString(home.resolve(".profile"), ". ~/.bashrc\n" + end + "\n");

        logIn("/bin/bash", "/usr/bin:/bin", "conda activate 'a!b' # comment", "ulimit -n 99");

        assertThat(expand("$TOOL $(ulimit -n) $PWD")).isEqualTo("a!b 99 " + home.toRealPath());
        assertThat(shell.lastErrors()).isEmpty();
        assertThat(home.resolve(".bash_history")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void otherShell_ofTheAccountOrTheProfile_providesItsVariablesAndFunctions(boolean isOfAccount) throws IOException {
        Path other = otherShell();
        Files.writeString(home.resolve(".bash_profile"), isOfAccount ? "" : "exec " + other + " -l\n");

        logIn(isOfAccount ? other.toString() : "/bin/bash", "/usr/bin:/bin", "only_there tool");

        assertThat(expand("$OTHER $TOOL")).isEqualTo("it's other tool");
    }

    @Test
    void machineWithoutBash_readsTheProfile_andKeepsTheEarlierPath() throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("sh"), Path.of("/bin/sh"));
        Files.writeString(home.resolve(".profile"), "export TOOL=tool PATH=/usr/bin:/bin\nexit\n");

        logIn("/bin/sh", bin.toString());

        assertThat(expand("$TOOL $PATH")).isEqualTo("tool " + bin + ":/usr/bin:/bin");
    }

    @Test
    void setup_functionOfTheProfileThatExits_endsIt() throws IOException {
        Files.writeString(home.resolve(".profile"), "die() { exit 1; }\n");

        assertThatThrownBy(() -> logIn("/bin/bash", "/usr/bin:/bin", "die; touch after"))
                .isInstanceOf(IOException.class);
        assertThat(home.resolve("after")).doesNotExist();
    }

    @Test
    void failedSetup_isExplainedByItsOwnError() {
        assertThatThrownBy(() -> logIn("/bin/bash", "/usr/bin:/bin", "echo no such module >&2; false", "true"))
                .hasMessageContaining("setup command has failed (no such module)");
    }
}
