package org.gridspace.console.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gridspace policy}: what a policy file means. */
@Command(
        name = "policy",
        mixinStandardHelpOptions = true,
        header = "Says what a policy file means.",
        subcommands = PolicyExplainCommand.class)
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class PolicyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing explain");
    }
}
