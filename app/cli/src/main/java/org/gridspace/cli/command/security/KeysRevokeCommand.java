package org.gridspace.cli.command.security;

import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace keys revoke NAME}, which revokes a member's credentials. */
@Command(
        name = "revoke",
        header = "Permanently revoke the credentials of a member.",
        description = "Revoke the credentials of the member NAME. Hosts receive the"
                + " revocation from this machine's tracker within seconds and close the"
                + " member's connections. The name cannot be reused.")
public final class KeysRevokeCommand extends BaseCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the member.")
    private String name;

    @Option(
            names = "--unlisted",
            description =
                    "Revoke the name even if `keys list` does not show it, as with a member that joined after the backup from which this machine was restored. Default: off.")
    private boolean isUnlisted;

    @Override
    public Integer call() throws Exception {
        String member = LocalCredentials.name(name);
        if (!LocalCredentials.authority().revoke(member, isUnlisted)) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "unknown member " + member + "; run `gridspace keys list` for a list, or add --unlisted");
        }
        out().println("revoked " + member + "; hosts will receive the revocation from this machine's tracker");
        return ExitCode.DONE.number();
    }
}
