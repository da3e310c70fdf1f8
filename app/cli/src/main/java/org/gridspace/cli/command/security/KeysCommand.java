package org.gridspace.cli.command.security;

import java.util.concurrent.Callable;
import org.gridspace.cli.command.VersionProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Implements {@code gridspace keys}, the parent of the commands that manage a grid's credentials. */
@Command(
        name = "keys",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        header = "Secure a grid and manage the credentials of its members.",
        description = {
            "Create a certificate authority for a grid, and issue, list or revoke"
                    + " credentials. In a grid with credentials, all connections use mutual TLS"
                    + " and only members can connect. Credentials are stored in"
                    + " ~/.gridspace/keys, or in the directory named by GRIDSPACE_KEYS."
        },
        subcommands = {KeysInitCommand.class, KeysIssueCommand.class, KeysListCommand.class, KeysRevokeCommand.class})
public final class KeysCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: init, issue, list or revoke");
    }
}
