package org.gridspace.cli;

import java.util.concurrent.Callable;
import org.gridspace.cli.command.VersionProvider;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code gridspace help}, which lists the commands or shows the help of one. */
@Command(
        name = "help",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        header = "List all commands, or show the help for one.",
        description = "Show the arguments and options of COMMAND, or list all commands.")
final class HelpCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "COMMAND",
            description = "Command to show the help for. Default: list all commands.")
    private @Nullable String name;

    @Override
    public Integer call() {
        CommandLine root = spec.commandLine().getParent();
        CommandLine command = name == null ? root : root.getSubcommands().get(name);
        if (command == null) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    UsageErrorFormatter.unknownCommand(
                            String.valueOf(name), root.getSubcommands().keySet()));
        }
        command.usage(root.getOut());
        return ExitCode.DONE.number();
    }
}
