package org.gridspace.console.command;

import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code gridspace keys revoke NAME}: shuts a member out. */
@Command(
        name = "revoke",
        mixinStandardHelpOptions = true,
        header = "Shuts a member out for good.",
        description =
                "Hosts learn of it from this machine's tracker within seconds, and end its connections. The name can't be given again.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class KeysRevokeCommand extends GridCommand {
    @Parameters(paramLabel = "NAME", description = "The member's name.")
    private String name;

    @Override
    public Integer call() throws Exception {
        String member = OwnKeys.name(name);
        if (!OwnKeys.authority().revoke(member)) {
            throw new CommandFailed(
                    ExitCode.FAILED, "nobody is called " + member + ": `gridspace keys list` says who is there");
        }
        out().println("revoked " + member + "; hosts learn of it from this machine's tracker");
        return ExitCode.DONE.number();
    }
}
