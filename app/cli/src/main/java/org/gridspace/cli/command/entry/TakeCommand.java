package org.gridspace.cli.command.entry;

import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.PackedEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code gridspace take}, which removes a matching entry and prints it. */
@Command(
        name = "take",
        header = "Take an entry from a space.",
        description = {"Remove one matching entry from the space and print it. The exit code is 1 if no entry matches."
        })
public final class TakeCommand extends MatchCommand {
    @Mixin
    private final ForceOption force = new ForceOption();

    @Override
    ConditionChecker.Doubts doubts() {
        return force.doubts();
    }

    @Override
    boolean printMatch(SpaceClient client, PackedTemplate template, long timeoutMillis) throws Exception {
        PendingMatch<PackedEntry> match = client.queries().takeInto(template, timeoutMillis, entry -> {
            print(entry);
            if (out().checkError()) {
                throw new CommandFailedException(ExitCode.FAILED, "cannot print the entry, so it stays in the space");
            }
        });
        return FutureAwaiter.await(match.future()).isPresent();
    }
}
