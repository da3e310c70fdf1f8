package org.gridspace.worker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.WorkerProxy;

/** Registers a worker with the trackers of a network, and finds the spaces that the trackers list. Thread-safe. */
final class TrackerPresence implements WorkerPresence {
    private final GridDiscovery discovery;
    private final GridMember member;

    TrackerPresence(GridNetwork network, MemberInfo worker) {
        discovery = GridDiscovery.open(network);
        member = discovery.join(worker, proxy(worker));
    }

    private static WorkerProxy proxy(MemberInfo worker) {
        return new WorkerProxy(worker.id(), worker.address());
    }

    @Override
    public void announce(MemberInfo worker) {
        member.replace(worker, proxy(worker), Map.of());
    }

    @Override
    public void onSpaces(Consumer<List<RemoteSpace>> listener) {
        discovery.onSpaces(
                spaces -> listener.accept(spaces.stream().map(FoundSpace::proxy).toList()));
    }

    @Override
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return member.awaitRegistered(timeout);
    }

    @Override
    public void close() {
        member.close();
        discovery.close();
    }
}
