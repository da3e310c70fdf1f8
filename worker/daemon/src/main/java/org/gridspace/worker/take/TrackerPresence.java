package org.gridspace.worker.take;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceCalls;
import org.gridspace.job.WorkerProxy;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/** Registers a worker with the trackers of a network, and finds the spaces that want the worker. Thread-safe. */
public final class TrackerPresence implements WorkerPresence {
    private final GridDiscovery discovery;
    private final GridMember member;
    private volatile @Nullable Follower follower;
    private volatile @Nullable SpaceCalls calls;

    public TrackerPresence(GridNetwork network, MemberInfo worker) {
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
    public void onSpaces(WorkerStatus first, Consumer<WantedSpaces> listener) {
        var fresh = new Follower(first, listener);
        follower = fresh;
        calls = discovery.onCalls(first.toParameters(), fresh::listed);
    }

    @Override
    public void report(WorkerStatus status) {
        Follower current = follower;
        SpaceCalls open = calls;
        if (current != null && open != null) {
            current.report(status, open);
        }
    }

    /** Turns listings and the worker's status into the spaces to serve. */
    private final class Follower {
        private final Consumer<WantedSpaces> listener;

        @GuardedBy("this")
        private final CallMerger merger;

        @GuardedBy("this")
        private WorkerStatus status;

        @GuardedBy("this")
        private List<FoundMember> wanted = List.of();

        @GuardedBy("this")
        private boolean isInformed = true;

        Follower(WorkerStatus first, Consumer<WantedSpaces> listener) {
            MemberCredentials keys = discovery.identity().credentials();
            this.listener = listener;
            this.status = first;
            this.merger = new CallMerger(
                    keys == null ? null : keys.member(),
                    first,
                    ThreadLocalRandom.current().nextLong());
        }

        synchronized void listed(SpaceCalls.Listing listing) {
            merger.update(listing, SpaceFeeds.nowMillis());
            review(listing.isInformed());
        }

        synchronized void report(WorkerStatus next, SpaceCalls trackers) {
            if (!next.equals(status)) {
                status = next;
                merger.update(next);
                trackers.update(next.toParameters());
            }
            if (merger.needsReview()) {
                review(isInformed);
            }
        }

        @GuardedBy("this")
        private void review(boolean isNowInformed) {
            List<FoundMember> now = merger.spaces(SpaceFeeds.nowMillis());
            if (!now.equals(wanted) || isNowInformed != isInformed) {
                wanted = now;
                isInformed = isNowInformed;
                listener.accept(
                        new WantedSpaces(now.stream().flatMap(this::toSpace).toList(), isInformed));
            }
        }

        private Stream<WantedSpaces.Space> toSpace(FoundMember record) {
            return FoundSpace.of(record.info(), discovery.identity()).stream()
                    .map(found ->
                            new WantedSpaces.Space(found.proxy(), record.since(), CallMerger.isAlwaysServed(record)));
        }
    }

    @Override
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return member.awaitRegistered(timeout);
    }

    @Override
    public void close() {
        SpaceCalls open = calls;
        if (open != null) {
            open.close();
        }
        member.close();
        discovery.close();
    }
}
