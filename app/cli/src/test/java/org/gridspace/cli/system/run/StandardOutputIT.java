package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a command does if its standard output cannot be written. */
@EnabledOnOs(OS.LINUX)
class StandardOutputIT {
    @TempDir
    private Path folder;

    private Launched version(String script) {
        return Launched.on(List.of("sh", "-c", script, "sh"), folder, List.of(), null, "--version");
    }

    @Test
    void command_onAFullDisk_failsAndSaysSo() throws Exception {
        try (Launched command = version("exec \"$@\" > /dev/full")) {
            assertThat(command.awaitExit(Launched.LONGEST)).isEqualTo(1);
            assertThat(command.err()).singleElement().asString().contains("cannot write to standard output");
        }
    }

    @Test
    void command_whoseReaderHasLeft_staysQuiet() throws Exception {
        try (Launched command = version("mkfifo pipe; true < pipe & exec > pipe; wait; exec \"$@\"")) {
            assertThat(command.awaitExit(Launched.LONGEST)).isZero();
            assertThat(command.err()).isEmpty();
        }
    }
}
