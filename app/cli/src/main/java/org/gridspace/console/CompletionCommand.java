package org.gridspace.console;

import java.util.Locale;
import java.util.concurrent.Callable;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gridspace completion}: what makes a shell complete the words of this command line. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        header = "Prints what makes a shell complete commands and options.",
        description =
                "Prints a script for the shell. To have it in every new one, put one of these lines into the file that follows it:",
        footerHeading = "%n",
        footer = {
            "  source <(gridspace completion bash)       ~/.bashrc",
            "  source <(gridspace completion zsh)        ~/.zshrc",
            "  gridspace completion fish | source        ~/.config/fish/config.fish"
        })
final class CompletionCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before call
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "bash|zsh|fish", description = "The shell.")
    @SuppressWarnings("NullAway.Init") // picocli sets it before call
    private String shell;

    @Override
    public Integer call() {
        CommandLine root = spec.commandLine().getParent();
        String script = switch (shell.toLowerCase(Locale.ROOT)) {
            case "bash", "zsh" -> AutoComplete.bash(root.getCommandName(), root);
            case "fish" -> FishCompletion.of(root);
            default -> throw new CommandFailed(ExitCode.USAGE, "'" + shell + "': bash, zsh or fish");
        };
        root.getOut().print(script);
        root.getOut().flush();
        return ExitCode.DONE.number();
    }
}
