package org.gridspace.grid.space;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.GridUnavailable;

/** Lists the workers that are registered with the trackers of a network, or none if no tracker responds. Immutable. */
public record TrackerWorkerDirectory(GridNetwork network) implements WorkerDirectory {
    private static final Duration TRACKER_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public List<MemberInfo> workers(MemberQuery query) {
        try (GridSearch search = GridSearch.open(network, WaitLimit.of(TRACKER_TIMEOUT))) {
            return descriptions(search.members(query));
        } catch (GridUnavailable e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    @Override
    public void poll(Consumer<WorkerDirectory> poller) throws InterruptedException {
        try (GridDiscovery discovery = GridDiscovery.open(network)) {
            discovery.awaitTracker(TRACKER_TIMEOUT);
            poller.accept(query -> descriptions(discovery.members(query)));
        }
    }

    private static List<MemberInfo> descriptions(List<FoundMember> members) {
        return members.stream().map(FoundMember::info).toList();
    }
}
