package org.gridspace.cli.command.entry;

import java.util.concurrent.CompletableFuture;
import net.jini.core.lease.Lease;
import net.jini.lease.LeaseRenewalManager;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.argument.PackedTemplate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace watch}, which prints matching entries as they appear in a space. */
@Command(
        name = "watch",
        header = "Print entries as they appear in a space.",
        description = {"Print each matching entry when it becomes ready, without removing it. Press Ctrl-C to stop."})
public final class WatchCommand extends EntriesCommand {
    private static final long LEASE_MILLIS = 60_000;

    @Parameters(
            index = "1",
            paramLabel = "CLASS",
            description = "Entry class or one of its superclasses; java.lang.Object matches every entry.")
    private String className;

    @Override
    public Integer call() throws Exception {
        ConditionArguments wanted = conditions().forTemplate();
        try (GridLookup grid = network.lookup(space, this);
                SpaceClient client = grid.connect(space)) {
            KnownEntryTypes known = KnownEntryTypes.awaitNamed(client, className, Long.MAX_VALUE, err());
            PackedTemplate template = new ConditionChecker(
                            client, known, className, wanted, ConditionChecker.Doubts.WARN, this::warn)
                    .template();
            var outputFailure = new CompletableFuture<Boolean>();
            SpaceLease lease = FutureAwaiter.await(client.queries()
                    .watchPacked(template, LEASE_MILLIS, (id, number, visible, entry) -> {
                        if (entry != null) {
                            new EntryPrinter(entry).print(out(), output.json());
                        }
                        if (out().checkError()) {
                            outputFailure.complete(true);
                        }
                    }));
            new LeaseRenewalManager().renewUntil(lease, Lease.FOREVER, null);
            err().println("Watching; press Ctrl-C to stop.");
            CompletableFuture.anyOf(client.sessionEnd(), outputFailure).get();
            if (outputFailure.isDone()) {
                return ExitCode.DONE.number(); // reported as for any other command
            }
            throw new CommandFailedException(
                    ExitCode.UNREACHABLE,
                    "lost the session with the space; run the command again to continue watching");
        }
    }
}
