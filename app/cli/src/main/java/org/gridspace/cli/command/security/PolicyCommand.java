package org.gridspace.cli.command.security;

import java.util.concurrent.Callable;
import org.gridspace.cli.command.VersionProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Implements {@code gridspace policy}, the parent of the commands for policy files. */
@Command(
        name = "policy",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        header = "Inspect a sandbox policy file.",
        description = "Inspect the Java policy files that define what tasks may do.",
        subcommands = PolicyExplainCommand.class)
public final class PolicyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing subcommand; run `gridspace policy explain`");
    }
}
