package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.gridspace.cli.command.service.NodeSettings;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the generated reference pages match the help texts. {@code -Dupdate=true} regenerates them. */
class CommandReferenceTest {
    @Test
    void durationOptions_ofAllCommands_readABareNumberAsSecondsOrRefuseIt() throws Exception {
        var commands = new ArrayDeque<>(List.of(GridspaceCommand.commandLine("")));
        int refusals = 0;
        while (!commands.isEmpty()) {
            CommandLine command = commands.remove();
            commands.addAll(command.getSubcommands().values());
            for (OptionSpec option : command.getCommandSpec().options()) {
                if (option.paramLabel().equals("TIME") && option.converters().length > 0) {
                    try {
                        assertThat(option.converters()[0].convert("3600")).isEqualTo(Duration.ofHours(1));
                    } catch (CommandLine.TypeConversionException e) {
                        assertThat(e).hasMessageContainingAll("3600s", "3600ms");
                        refusals++;
                    }
                }
            }
        }
        assertThat(refusals).isPositive();
    }

    @Test
    void commandsPage_always_matchesTheHelp() throws IOException {
        assertCurrent("commands.md", CommandReference.commands(GridspaceCommand.commandLine("")));
    }

    @Test
    void nodeSettingsPage_always_matchesTheHelp() throws IOException {
        assertCurrent("node-settings.md", CommandReference.nodeSettings(NodeSettings.options()));
    }

    @Test
    void nodeSettings_always_stateTheirDefault() {
        List<OptionSpec> settings = NodeSettings.options();
        assertThat(settings)
                .isNotEmpty()
                .allSatisfy(option -> assertThat(CommandReference.defaultValue(option))
                        .as(option.longestName())
                        .isNotBlank());
    }

    private static void assertCurrent(String name, String expected) throws IOException {
        Path page = SourceCheckout.file("docs/reference/" + name);
        if (Boolean.getBoolean("update")) {
            Files.writeString(page, expected);
        }
        assertThat(page)
                .as("run ./gridspace test -Dupdate=true CommandReferenceTest")
                .content()
                .isEqualTo(expected);
    }
}
