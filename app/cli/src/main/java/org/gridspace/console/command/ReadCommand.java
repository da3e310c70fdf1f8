package org.gridspace.console.command;

import java.util.Optional;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.PackedEntry;
import picocli.CommandLine.Command;

/** Implements {@code gridspace read}, which prints a matching entry without removing it. */
@Command(
        name = "read",
        mixinStandardHelpOptions = true,
        header = "Read an entry from a space without removing it.",
        description = {"Print one matching entry and leave it in the space. The exit code is 1 if no entry matches."})
public final class ReadCommand extends MatchCommand {
    @Override
    boolean printMatch(SpaceClient client, PackedEntry template, long timeoutMillis) throws Exception {
        Optional<PackedEntry> match =
                FutureAwaiter.await(client.readPacked(template, timeoutMillis).future());
        match.ifPresent(this::print);
        return match.isPresent();
    }
}
