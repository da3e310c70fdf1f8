package org.gridspace.cli;

import java.util.Locale;
import java.util.concurrent.Callable;
import org.gridspace.cli.command.VersionProvider;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code gridspace completion}, which prints a shell completion script. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        header = "Print a shell completion script.",
        description = "Print a script that lets your shell complete gridspace commands"
                + " and options. To load it in every new shell, add the line for"
                + " your shell to the file shown next to it:",
        footerHeading = "%n",
        footer = {
            "  source <(gridspace completion bash)       ~/.bashrc",
            "  source <(gridspace completion zsh)        ~/.zshrc",
            "  gridspace completion fish | source        ~/.config/fish/config.fish"
        })
final class CompletionCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "bash|zsh|fish", description = "Shell to print the script for.")
    private String shell;

    @Override
    public Integer call() {
        CommandLine root = spec.commandLine().getParent();
        String script = switch (shell.toLowerCase(Locale.ROOT)) {
            case "bash", "zsh" -> AutoComplete.bash(root.getCommandName(), root);
            case "fish" -> FishCompletion.of(root);
            default ->
                throw new CommandFailedException(
                        ExitCode.USAGE, "unsupported shell '" + shell + "'; use bash, zsh or fish");
        };
        root.getOut().print(script);
        root.getOut().flush();
        return ExitCode.DONE.number();
    }
}
