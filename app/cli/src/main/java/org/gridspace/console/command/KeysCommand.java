package org.gridspace.console.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gridspace keys}: the members of a grid. */
@Command(
        name = "keys",
        mixinStandardHelpOptions = true,
        header = "Begins a grid with keys, and lets members in or shuts them out.",
        description = {
            "With keys all connections are encrypted, and nobody gets in who hasn't joined. They are kept in ~/.gridspace/keys, or where "
                    + "GRIDSPACE_KEYS says."
        },
        subcommands = {KeysInitCommand.class, KeysIssueCommand.class, KeysListCommand.class, KeysRevokeCommand.class})
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class KeysCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing init, issue, list or revoke");
    }
}
