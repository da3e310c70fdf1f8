package org.gridspace.cli.command.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.cli.command.service.SpaceCommand;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.StoredSpaces;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.server.host.DataFolders;

/**
 * Keeps a temporary space from standing in for one whose host is only stopped, because a program would miss that space's
 * entries. Each check consults another witness of such a space. Stateless.
 */
final class StandInChecks {
    static final String OR_TEMPORARY = "For a space that ends with the program, pass --temporary-space";

    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    private StandInChecks() {}

    /** Fails if a node is set up on this machine, and does not run. */
    static void requireNoStoppedNode() throws IOException {
        for (Path home : NodeCard.running().isEmpty() ? NodeCard.homes() : List.<Path>of()) {
            if ((Files.exists(new NodeFiles(home).settings()) || Files.exists(NodeCard.claimIn(home)))
                    && !NodeCard.belongsToAnotherMachine(home)) {
                throw new GridUnavailable("the node in " + home + " is not running; start it. " + OR_TEMPORARY);
            }
        }
    }

    /** Fails if one of this machine's default folders holds a space with data. */
    static void requireNoStoredSpace() throws IOException {
        Path all = SpaceCommand.usualFolders();
        try (Stream<Path> folders = Files.isDirectory(all) ? Files.list(all) : Stream.empty()) {
            Optional<Path> stored =
                    folders.sorted().filter(DataFolders::holdsData).findFirst();
            if (stored.isPresent()) {
                throw new GridUnavailable("no space is running, but this machine stores one in " + stored.get()
                        + "; start it with `gridspace space NAME`. " + OR_TEMPORARY);
            }
        }
    }

    /** Fails if a tracker has listed a space on disk. */
    static void requireNoneRemembered(StoredSpaces spaces) {
        List<FoundMember> stopped = spaces.list();
        if (!stopped.isEmpty()) {
            MemberInfo space = stopped.getLast().info();
            throw new GridUnavailable("the grid's space '" + space.name() + "' at " + space.address()
                    + " is not running; start its host. " + OR_TEMPORARY);
        }
    }

    /**
     * Reports the problem if the grid gets a space while a program uses entries or named objects in the temporary one. That
     * happens if the program was started before the host. A program that only runs jobs is not affected.
     */
    static void watch(TemporarySpace standIn, GridNetwork network, Consumer<String> problem) {
        DaemonThreads.start("gridspace-stand-in", () -> {
            try {
                while (standIn.isOpenAfter(WATCH_INTERVAL)) {
                    if (standIn.hasServedData()) {
                        awaitOtherSpace(standIn, network, problem);
                        return;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static void awaitOtherSpace(TemporarySpace standIn, GridNetwork network, Consumer<String> problem)
            throws InterruptedException {
        try (GridDiscovery discovery = GridDiscovery.open(network)) {
            while (standIn.isOpenAfter(WATCH_INTERVAL)) {
                Optional<String> other = discovery.spaces().stream()
                        .map(space -> space.address().name())
                        .filter(name -> !GridSearch.isTemporary(name))
                        .findFirst();
                if (other.isPresent()) {
                    problem.accept("the space '" + other.get() + "' has started, but the program uses entries or named"
                            + " objects in a temporary space, because the grid had none. Run the program again. "
                            + OR_TEMPORARY);
                    return;
                }
            }
        }
    }
}
