package org.gridspace.console.command;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.client.PackedTemplate;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.console.outcome.CommandFailedException;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.EntryUnusable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code gridspace read}, which prints a matching entry without removing it. */
@Command(
        name = "read",
        mixinStandardHelpOptions = true,
        header = "Read an entry from a space without removing it.",
        description = {"Print one matching entry and leave it in the space. The exit code is 1 if no entry matches."})
public final class ReadCommand extends MatchCommand {
    private static final int MAX_WARNINGS = 10;

    @Option(
            names = "--all",
            description =
                    "Print all matching entries, oldest first, as JSON Lines that `write --stdin` accepts. Without --timeout, no match is no error. Default: off.")
    private boolean readsAll;

    @Override
    boolean printMatch(SpaceClient client, PackedTemplate template, long timeoutMillis) throws Exception {
        Optional<PackedEntry> match = FutureAwaiter.await(
                client.onlooker().read(template, timeoutMillis).future());
        if (readsAll && match.isPresent()) {
            printAll(client, template);
        } else {
            match.ifPresent(this::print);
        }
        return match.isPresent() || readsAll && timeoutMillis == 0;
    }

    private void printAll(SpaceClient client, PackedTemplate template) {
        TypedSpace space = new RemoteSpace(client.address(), null, client.identity()).typed();
        boolean isAny = template.entry().type().equals(EntryType.ANY);
        Map<String, Set<EntryType>> versions = new HashMap<>();
        long omitted = 0;
        try (Stream<PackedEntry> all =
                space.contents(SpaceClients.query(template, PackedEntry.class, entry -> entry))) {
            for (Iterator<PackedEntry> each = all.filter(
                                    entry -> !isAny || !entry.type().isJobEntry())
                            .iterator();
                    each.hasNext() && !out().checkError(); ) {
                PackedEntry entry = each.next();
                Set<EntryType> seen = versions.computeIfAbsent(entry.type().className(), name -> new HashSet<>());
                seen.add(entry.type());
                try {
                    out().print(new String(EntryJson.line(entry, seen.size() > 1), StandardCharsets.UTF_8));
                } catch (EntryUnusable e) {
                    if (++omitted <= MAX_WARNINGS) {
                        warn(DeathCertificate.cleaned(String.valueOf(e.getMessage()), DeathCertificate.MAX_LINE));
                    }
                }
            }
        }
        out().flush();
        if (omitted > 0) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "the output lacks " + omitted + " of the matching entries");
        }
    }
}
