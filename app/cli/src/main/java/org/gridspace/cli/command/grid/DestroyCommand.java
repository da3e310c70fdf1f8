package org.gridspace.cli.command.grid;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.Confirmation;
import org.gridspace.cli.command.ConnectionOptions;
import org.gridspace.cli.command.DurationConverter;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.client.SpaceControl;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.jeri.SilenceLimit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace destroy SPACE}, which ends a space and deletes its data. */
@Command(
        name = "destroy",
        header = "End a space, and delete its data on all its hosts.",
        description = {
            "Delete SPACE for good, so that its name is free. A host that is down deletes its replica when it returns."
                    + " The space must be running, and a secured grid requires the right `administer`.",
            "The host that has created SPACE stops, unless it has replicas of other spaces."
        })
public final class DestroyCommand extends BaseCommand {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 100;

    @Mixin
    private ConnectionOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "SPACE", description = "Name of the space.")
    private String space;

    @Option(names = "--yes", description = "Destroy the space without asking for confirmation. Default: off.")
    private boolean isConfirmed;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "1m",
            description = "Duration to wait until the space has ended, such as 90s. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Override
    public Integer call() throws Exception {
        try (TrackerLookup grid = network.findTracker(err())) {
            FoundSpace found = grid.awaitSpace(space);
            UUID id = found.address().spaceId();
            requireNoNamesake(grid, id);
            String consequences = "This deletes all entries of the space " + space + " (" + id + ") on all its hosts."
                    + " Only a backup can bring them back.";
            if (!isConfirmed && !Confirmation.ask("destroy", err(), consequences, "Destroy it?")) {
                throw new CommandFailedException(ExitCode.FAILED, "the space " + space + " was not destroyed");
            }
            SpaceControl leader = grid.host(id, SilenceLimit.SLOW_CALLS)
                    .orElseThrow(() -> new CommandFailedException(
                            ExitCode.UNREACHABLE, "the space " + space + " is no longer registered; try again"));
            leader.destroy();
            awaitEnd(grid, found);
            grid.storedSpaces().forget(id);
            if (output.json()) {
                Json.print(out(), Json.object("destroyed", space, "id", id.toString()));
            } else {
                out().println("the space " + space + " was destroyed");
                out().flush();
            }
        }
        return ExitCode.DONE.number();
    }

    /** Two spaces have the same name until one of them yields it, or until the registration of a dead one expires. */
    private void requireNoNamesake(TrackerLookup grid, UUID id) throws InterruptedException {
        grid.awaitAllTrackers();
        for (FoundSpace each : grid.spaces()) {
            UUID other = each.address().spaceId();
            if (each.address().name().equals(space) && !other.equals(id)) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "two spaces are named " + space + " (" + id + " and " + other + "), so none was destroyed;"
                                + " wait until `gridspace ls` lists the name only once");
            }
        }
    }

    /** A leader stops answering after it has told the other hosts. A space that has only changed its leader stays listed. */
    private void awaitEnd(TrackerLookup grid, FoundSpace found) throws InterruptedException {
        UUID id = found.address().spaceId();
        long start = System.nanoTime();
        while (found.isAlive(PROBE_TIMEOUT)
                || grid.spaces().stream()
                        .anyMatch(each -> each.address().spaceId().equals(id))) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) > 0) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the space " + space + " has accepted the request, but has not ended yet; see the log of its"
                                + " leader, and repeat the command only if `gridspace ls` still lists the ID " + id);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
