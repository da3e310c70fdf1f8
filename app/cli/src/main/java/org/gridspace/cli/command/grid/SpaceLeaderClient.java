package org.gridspace.cli.command.grid;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.cli.command.SlowWaitNotice;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.FoundMember;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.KnownHosts;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.ReplicaSet;
import org.gridspace.vocabulary.HostPort;

/**
 * Asks the leader of a space to list the space's replica hosts or to replace one of them.
 *
 * @param space the ID of the space
 * @param host the leader
 * @param hosts all hosts that the trackers list
 * @param replicaSet the replica hosts of the space
 */
record SpaceLeaderClient(UUID space, HostPeer host, KnownHosts hosts, ReplicaSet replicaSet, Identity identity) {
    private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

    /**
     * Finds the leader and fetches its list of replica hosts. Waits for a busy leader, and retries if the leader has
     * stepped down or exited, because a new one is elected soon.
     */
    static SpaceLeaderClient query(TrackerLookup grid, String name, PrintWriter err) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            SpaceAddress at = grid.awaitSpace(name).address();
            List<FoundMember> members = grid.members();
            KnownHosts hosts = KnownHosts.among(members);
            Optional<HostPeer> host = hosts.servingAt(HostPort.text(at.host(), at.port()));
            String problem;
            if (host.isPresent()) {
                try {
                    return new SpaceLeaderClient(
                            at.spaceId(),
                            host.get(),
                            hosts,
                            query(grid, at, host.get(), err),
                            grid.network().identity());
                } catch (IOException e) {
                    problem = String.valueOf(e.getMessage());
                }
            } else if (KnownHosts.isAlone(members, at.spaceId())) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the space '" + name + "' has no replicas because its host runs without --data"
                                + "; start the space with --data and --replicas");
            } else {
                problem = "the host of the space '" + name + "' is not registered yet; try again";
            }
            if (System.nanoTime() - start > grid.limit().silent().toNanos()) {
                throw new CommandFailedException(ExitCode.UNREACHABLE, problem);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static ReplicaSet query(TrackerLookup grid, SpaceAddress at, HostPeer host, PrintWriter err)
            throws IOException {
        var answered = SlowWaitNotice.schedule(err, host.address() + ", the leader of " + at.name() + ", to respond");
        try {
            return ReplicaSet.of(
                    at.spaceId(),
                    host.address(),
                    grid.limit().longest(),
                    grid.network().identity());
        } finally {
            answered.complete(null);
        }
    }

    /** Moves a replica from {@code hostToReplace} to {@code replacement} and waits until the new replica has caught up. */
    ReplicaSet replace(HostPeer hostToReplace, HostPeer replacement, PrintWriter err) {
        var done = SlowWaitNotice.schedule(err, replacement.address() + " to receive a full copy of the space");
        try {
            return ReplicaSet.replace(space, host.address(), hostToReplace.id(), replacement, identity);
        } catch (IOException e) {
            throw new CommandFailedException(ExitCode.UNREACHABLE, String.valueOf(e.getMessage()), e);
        } finally {
            done.complete(null);
        }
    }
}
