package org.gridspace.cli.command.job;

import java.io.IOException;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.job.VoteHistoryFile;
import org.gridspace.keys.Identity;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace shares forget}, which clears the record of one owner's results. */
@Command(
        name = "forget",
        header = "Clear the record of an owner's results.",
        description = {
            "Clear what this machine has recorded about the results of OWNER, so that jobs with a quorum treat the owner as"
                    + " new. A running job that has itself outvoted the owner remembers that until it ends."
        })
public final class SharesForgetCommand extends BaseCommand {
    @Parameters(paramLabel = "OWNER", description = "The owner, as `gridspace shares` lists it.")
    private String owner = "";

    @Override
    public Integer call() throws IOException {
        var shares = (SharesCommand) spec().parent().userObject();
        Identity identity = shares.network.network().identity();
        if (VoteHistoryFile.recordsOf(identity).stream()
                .noneMatch(each -> each.owner().equals(owner))) {
            throw UsageErrors.of("this machine has no record of the results of " + owner
                    + "; `gridspace shares` lists the records, which only secured grids have");
        }
        VoteHistoryFile.of(identity).orElseThrow().update(System.currentTimeMillis(), votes -> votes.forget(owner));
        out().println("Cleared the record of " + owner);
        out().flush();
        return ExitCode.DONE.number();
    }
}
