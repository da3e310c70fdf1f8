package org.gridspace.cli.command.entry;

import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code gridspace read}, which prints a matching entry without removing it. */
@Command(
        name = "read",
        header = "Read an entry from a space without removing it.",
        description = {"Print one matching entry and leave it in the space. The exit code is 1 if no entry matches."})
public final class ReadCommand extends MatchCommand {
    @Option(
            names = "--all",
            description =
                    "Print all matching entries, oldest first, as JSON Lines that `write --stdin` accepts. Without --timeout, no match is no error. Default: off.")
    private boolean readsAll;

    @Override
    boolean printMatch(SpaceClient client, PackedTemplate template, long timeoutMillis) throws Exception {
        Optional<PackedEntry> match = FutureAwaiter.await(
                client.queries().read(template, timeoutMillis).future());
        if (readsAll && match.isPresent()) {
            printAll(client, template);
        } else {
            match.ifPresent(this::print);
        }
        return match.isPresent() || readsAll && timeoutMillis == 0;
    }

    private void printAll(SpaceClient client, PackedTemplate template) {
        TypedSpace space = SpaceClients.typed(client);
        boolean isAny = template.entry().type().equals(EntryType.ANY);
        var export = new EntryExport(this);
        try (Stream<PackedEntry> all =
                space.contents(SpaceClients.query(template, PackedEntry.class, entry -> entry))) {
            all.filter(entry -> !isAny || !entry.type().isJobEntry())
                    .takeWhile(entry -> !out().checkError())
                    .forEach(export::print);
        }
        export.finish();
    }
}
