package org.gridspace.cli.system.each;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code gridspace each} ends. In the scripts, {@code $0} is the launcher. */
class EachStopIT {
    @TempDir
    private Path folder;

    private List<String> run(String script) throws Exception {
        Path output = folder.resolve("output");
        var builder = new ProcessBuilder(
                        "bash", "-c", script, SourceCheckout.file("gridspace").toString())
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("GRIDSPACE_DIR", folder.resolve("state").toString());
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        return Files.readAllLines(output);
    }

    @ParameterizedTest
    @CsvSource({"--halt=never, with --cache", "--cache --launch-with sh --slots 1, repeat the command"})
    void ctrlC_duringTheThirdCommand_printsOneLine(String options, String advice) throws Exception {
        List<String> lines = run("""
                set -m
                "$0" each -j1 %s 'test {} -lt 3 || { touch started; sleep 60; }' ::: 1 2 3 4 > all 2>&1 &
                until [ -e started ]; do sleep 0.05; done
                kill -INT -$!; wait $!; echo $?; cat all
                """.formatted(options));

        assertThat(lines).hasSize(2).first().isEqualTo("130");
        assertThat(lines.get(1)).contains("stopped after 2 of 4", advice);
    }

    @Test
    void console_afterTheLastCommand_staysUntilEnter() throws Exception {
        List<String> lines = run("""
                { until grep -qs 'stays open' all; do sleep 0.05; done; echo; } |
                  JAVA_TOOL_OPTIONS='-Dgridspace.console.stay=true -Dgridspace.console=0' "$0" each --console exit ::: 3 > all 2>&1
                echo $?; cat all
                """);

        assertThat(lines).first().isEqualTo("1");
        assertThat(lines).last().asString().contains("until you press Enter");
    }
}
