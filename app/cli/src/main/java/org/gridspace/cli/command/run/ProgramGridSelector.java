package org.gridspace.cli.command.run;

import static org.gridspace.cli.command.run.StandInChecks.OR_TEMPORARY;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.ConnectionOptions;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.command.job.BackgroundRunRegistry;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.NodeCard;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Workers;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.state.WorkerAvailabilityMonitor;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.local.EmbeddedGrid;
import org.jspecify.annotations.Nullable;

/** Selects or starts the grid and space in which {@code gridspace run} runs a program's tasks. Thread-safe. */
final class ProgramGridSelector implements AutoCloseable {
    static final String NO_WORKER = "no worker could be started";

    /** A cluster may take hours to grant a worker, but a wrong option fails within this time. */
    private static final long FIRST_WORKER_SECONDS = 10;

    /** Each attempt to reach a host that is switched off takes seconds. */
    private static final long SSH_SECONDS = 60;

    private static final int LOCAL_WORKERS = 2;
    private static final String LOST =
            "the entries, named objects, schedules or keys of `once` that the program has left are lost,"
                    + " because the grid had no space. Start the space's host, and run the program again. "
                    + OR_TEMPORARY;
    private static final String MESSAGE_PREFIX = "gridspace run: ";

    /** The kind of space that a program gets if none is named. */
    enum Preference {
        /** The space that {@code Grid.connect()} would select, because the program may write entries that must last. */
        LASTING,
        /** The space of this machine's node or a temporary one, because the program only runs jobs. */
        NEAREST,
        /** A temporary space, which the user has asked for. */
        TEMPORARY
    }

    private final String space;
    private final String uri;
    private final @Nullable CloseOnShutdown<?> own;
    private final ProgramConsole console;

    private ProgramGridSelector(String space, String uri, @Nullable CloseOnShutdown<?> own, ProgramConsole console) {
        this.space = space;
        this.uri = uri;
        this.own = own;
        this.console = console;
    }

    /**
     * Joins the grid that a tracker lists.
     *
     * @param command names the command in messages
     * @param space the space to use; null to choose one, or to start one in this process
     * @param err receives messages about what the command is waiting for
     * @throws GridUnavailable if no tracker responds or the space does not exist
     */
    static ProgramGridSelector join(
            String command, ConnectionOptions network, @Nullable String space, Preference preference, PrintWriter err)
            throws Exception {
        return join(command, network.findTracker(err), network, space, preference, err);
    }

    /** Starts a grid with workers on other machines. If none can be started, the process exits, because no program on that grid can finish. */
    static ProgramGridSelector launch(String command, Workers workers, PrintWriter err) throws IOException {
        CloseOnShutdown<EmbeddedGrid> own = CloseOnShutdown.of(EmbeddedGrid.launch(List.of(workers)));
        if (BackgroundRunRegistry.isAwaited() && failsAtOnce(own.get(), workers.settings())) {
            own.close();
            throw new CommandFailedException(ExitCode.UNREACHABLE, NO_WORKER);
        }
        own.get().ready().exceptionally(failure -> {
            exit(command, NO_WORKER, err);
            return null;
        });
        return new ProgramGridSelector("local", own.get().uri(), own, ProgramConsole.NONE);
    }

    private static void exit(String command, String problem, PrintWriter err) {
        err.println("gridspace " + command + ": " + problem);
        err.flush();
        DaemonThreads.start("gridspace-exit", () -> System.exit(ExitCode.UNREACHABLE.number()));
    }

    private static boolean failsAtOnce(EmbeddedGrid grid, LaunchSettings settings) {
        boolean startsAtOnce =
                settings.kind() == LaunchSettings.Kind.SSH && settings.number(LaunchSettings.Key.MIN, 1) > 0;
        return grid.ready()
                .handle((ready, failure) -> failure != null)
                .completeOnTimeout(false, startsAtOnce ? SSH_SECONDS : FIRST_WORKER_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Joins a grid without naming a space, or starts a local grid with two workers if no tracker responds. */
    static ProgramGridSelector joinOrStart(ConnectionOptions network, Preference preference, PrintWriter err)
            throws Exception {
        TrackerLookup lookup;
        try {
            lookup = network.findTracker(err);
        } catch (GridUnavailable e) {
            String why = NodeCard.whyNot().orElse(e.getMessage());
            if (preference == Preference.LASTING) {
                StandInChecks.requireNoStoppedNode();
                StandInChecks.requireNoStoredSpace();
                if (network.expectsGrid() || NodeCard.whyNot().isPresent()) {
                    throw new GridUnavailable(why + ". " + OR_TEMPORARY, e);
                }
            }
            err.println(MESSAGE_PREFIX + why + ". Starting a temporary grid on this machine with " + LOCAL_WORKERS
                    + " workers");
            return start();
        }
        return join("run", lookup, network, null, preference, err);
    }

    /** Starts a local grid with two workers. It serves its own console. */
    static ProgramGridSelector start() {
        CloseOnShutdown<EmbeddedGrid> own = CloseOnShutdown.of(EmbeddedGrid.start(LOCAL_WORKERS));
        WorkerAvailabilityMonitor.ifNextJobHasNoWorker(own.get()::ready); // a grid on disk starts its worker on demand
        return new ProgramGridSelector("local", own.get().uri(), own, ProgramConsole.NONE);
    }

    private static ProgramGridSelector join(
            String command,
            TrackerLookup found,
            ConnectionOptions network,
            @Nullable String space,
            Preference preference,
            PrintWriter err)
            throws Exception {
        try (TrackerLookup lookup = found) {
            String named =
                    space != null ? space : network.node().map(NodeCard::space).orElse("");
            boolean mayHaveOwn = mayHaveOwnSpace(lookup.network());
            if (preference == Preference.TEMPORARY) {
                if (!mayHaveOwn) {
                    throw UsageErrors.of(
                            "--temporary-space: in a grid with credentials, workers connect only to a host's"
                                    + " space; select one with --space, or pass --host as an administrator");
                }
            } else if (space != null || !named.isEmpty()) {
                return joined(command, lookup, named, null, err);
            } else if (!mayHaveOwn || preference == Preference.LASTING && hasLastingSpace(lookup)) {
                return joined(command, lookup, onlySpace(lookup, mayHaveOwn), null, err);
            } else if (preference == Preference.LASTING) {
                if (!network.isSpecified()) {
                    StandInChecks.requireNoStoppedNode();
                }
                if (lookup.network().areTrackersHere()) {
                    StandInChecks.requireNoStoredSpace();
                }
                StandInChecks.requireNoneRemembered(lookup.storedSpaces());
                err.println(MESSAGE_PREFIX
                        + "the grid has no space. Starting a temporary one, whose entries end with the program");
                err.flush();
            }
            CloseOnShutdown<TemporarySpace> own = CloseOnShutdown.of(TemporarySpace.start(network.network()));
            if (preference == Preference.LASTING) { // the program may call System.exit, or get a signal
                own.failAtExitIf(() -> reportsLoss(own.get(), err));
                StandInChecks.watch(own.get(), network.network(), problem -> exit("run", problem, err));
            }
            try {
                own.get().awaitRegistered(network.limit().longest());
                return joined(command, lookup, own.get().name(), own, err);
            } catch (Exception e) {
                own.blockIfShuttingDown();
                own.close();
                throw e;
            }
        }
    }

    private static boolean reportsLoss(TemporarySpace space, PrintWriter err) {
        boolean isLost = space.hasLastingData();
        if (isLost) {
            err.println(MESSAGE_PREFIX + LOST);
            err.flush();
        }
        return isLost;
    }

    /**
     * Returns whether workers could use a space in this process. In a grid with credentials, they connect only to a
     * host's space, and only if other machines can reach it.
     */
    private static boolean mayHaveOwnSpace(GridNetwork network) {
        MemberCredentials keys = network.identity().credentials();
        return keys == null
                || network.areTrackersHere() && keys.member().serves()
                || !network.isLoopback() && keys.member().roles().contains(Role.ADMIN);
    }

    private static boolean hasLastingSpace(TrackerLookup lookup) throws InterruptedException {
        return !standaloneSpaces(lookup).isEmpty()
                || !lookup.members(MemberQuery.SPACES.with(NodeCard.ATTRIBUTE).first(1))
                        .isEmpty();
    }

    private static List<String> standaloneSpaces(TrackerLookup lookup) throws InterruptedException {
        return lookup.members(MemberQuery.STANDALONE_SPACES).stream()
                .map(space -> space.info().name())
                .filter(name -> !GridSearch.isTemporary(name))
                .distinct()
                .toList();
    }

    private static String onlySpace(TrackerLookup lookup, boolean mayHaveOwn) throws InterruptedException {
        List<String> names = standaloneSpaces(lookup);
        if (names.isEmpty()) {
            return lookup.awaitSpace(null).address().name();
        } else if (names.size() != 1) {
            String advice = "select one of " + String.join(", ", names) + " with --space";
            throw UsageErrors.of(
                    mayHaveOwn
                            ? "the grid has several spaces; " + advice + ". " + OR_TEMPORARY
                            : "in a grid with credentials, a program must use a space served by a host; " + advice);
        }
        return names.get(0);
    }

    private static ProgramGridSelector joined(
            String command, TrackerLookup lookup, String name, @Nullable CloseOnShutdown<?> own, PrintWriter err)
            throws IOException, InterruptedException {
        lookup.awaitSpace(name);
        if (!name.equals("local")) { // an embedded grid starts its own workers
            WorkerAvailabilityMonitor.ifNextJobHasNoWorker(() -> {
                err.println("gridspace " + command
                        + ": the grid has no workers yet; waiting for one (start one with `gridspace worker`)");
                err.flush();
            });
        }
        return new ProgramGridSelector(
                name, lookup.uri(name), own, ProgramConsole.ifRequested(command, lookup, name, own != null, err));
    }

    /** Returns the name of the space. */
    String space() {
        return space;
    }

    /** Returns the address of the tracker in {@link #uri}. */
    String tracker() {
        return URI.create(uri).getAuthority();
    }

    /** Returns the URI to pass to {@code Grid.connect}. */
    String uri() {
        return uri;
    }

    /** Blocks during shutdown if this object started a grid or space; see {@link CloseOnShutdown#blockIfShuttingDown}. */
    void blockIfShuttingDown() throws InterruptedException {
        if (own != null) {
            own.blockIfShuttingDown();
        }
    }

    /** Fails if a program has left data in a temporary space that stands in for the grid's own, whose host may be down. */
    void requireNothingLost() {
        if (own != null && own.get() instanceof TemporarySpace temporary && temporary.hasLastingData()) {
            throw new CommandFailedException(ExitCode.FAILED, LOST);
        }
    }

    @Override
    public void close() {
        WorkerAvailabilityMonitor.ifNextJobHasNoWorker(null);
        console.close();
        if (own != null) {
            own.close();
        }
    }
}
