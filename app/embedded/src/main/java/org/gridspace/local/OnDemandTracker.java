package org.gridspace.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.disk.Os;
import org.gridspace.job.WorkerProxy;
import org.gridspace.keys.Identity;
import org.gridspace.keys.SocketOwners;
import org.gridspace.server.host.PrivateHost;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;

/**
 * Runs a tracker through which other programs and tools can find the space and the workers of an embedded grid. The grid
 * itself needs no tracker, so the tracker is started only when its address is requested. Its identity is private, so
 * it admits only this user and uses no multicast. Thread-safe.
 */
final class OnDemandTracker implements AutoCloseable {
    private static final Logger LOG = System.getLogger(OnDemandTracker.class.getName());
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(5);

    private final TrackerServer tracker;
    private final GridNetwork network;
    private final SpaceHost host;
    private final Map<UUID, GridMember> listed = new HashMap<>(); // guarded by this, as are the next two fields
    private List<MemberInfo> previous = List.of();
    private boolean closed;

    private OnDemandTracker(TrackerServer tracker, GridNetwork network, SpaceHost host) {
        this.tracker = tracker;
        this.network = network;
        this.host = host;
    }

    /** Starts a tracker and registers the space with it. */
    static OnDemandTracker start(PrivateHost space, Identity identity) throws IOException {
        try (var started = new StartupRollback()) {
            List<String> groups = List.of("gridspace-local-" + UUID.randomUUID());
            TrackerServer tracker = started.register(
                    TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, groups, false, identity)));
            var network = new GridNetwork(List.of(tracker.address()), groups, GridNetwork.LOOPBACK, false, identity);
            SpaceHost host = SpaceHost.adopt(space.server(), network);
            if (space.isDurable()) {
                host.updateAttributes(Map.of("durability", "fsync"));
            }
            started.commit();
            if (!SocketOwners.areKnown()) {
                LOG.log(
                        Level.WARNING,
                        "All users of this machine can connect to the temporary grid, because " + Os.describe()
                                + " does not tell who owns a connection");
            }
            return new OnDemandTracker(tracker, network, host);
        }
    }

    TrackerAddress address() {
        return tracker.address();
    }

    /** Lists the given workers in place of the previous ones. */
    synchronized void list(List<MemberInfo> workers) {
        List<MemberInfo> now = closed ? List.of() : workers;
        Set<UUID> gone = new HashSet<>(listed.keySet());
        for (MemberInfo worker : now) {
            gone.remove(worker.id());
            var proxy = new WorkerProxy(worker.id(), worker.address());
            GridMember member = listed.get(worker.id());
            if (member == null) {
                listed.put(worker.id(), GridMember.join(network, worker, proxy));
            } else if (!previous.contains(worker)) {
                member.replace(worker, proxy, Map.of());
            }
        }
        gone.forEach(id -> Objects.requireNonNull(listed.remove(id)).close());
        previous = now;
    }

    /** Waits a few seconds at most until the tracker lists the space, and a worker if one is ready. */
    synchronized void awaitRegistered() {
        try {
            if (host.awaitRegistered(REGISTRATION_TIMEOUT) && !listed.isEmpty()) {
                listed.values().iterator().next().awaitRegistered(REGISTRATION_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the registration continues in the background
        }
    }

    /** Stops the tracker and the space. */
    @Override
    public synchronized void close() {
        closed = true;
        list(List.of());
        host.close();
        tracker.close();
    }
}
