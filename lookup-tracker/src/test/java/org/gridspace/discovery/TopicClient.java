package org.gridspace.discovery;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Gives the tracker's tests access to one subscription, and remembers what its listener has been told. */
public final class TopicClient implements AutoCloseable {
    /** The IDs that have ever been reported as removed. */
    public final Set<UUID> removed = ConcurrentHashMap.newKeySet();

    private final Map<UUID, FoundMember> told = new ConcurrentHashMap<>();
    private final TrackerDiscovery search;
    private final TopicSubscription subscription;

    /** Subscribes to a topic. */
    public TopicClient(GridNetwork network, String topic, Map<String, String> parameters) {
        search = new TrackerDiscovery(network);
        subscription = search.subscribe(topic, parameters, (updated, gone) -> {
            removed.addAll(gone);
            told.keySet().removeAll(gone);
            updated.forEach(member -> told.put(member.info().id(), member));
        });
    }

    /** Returns the sorted names of the members that the listener knows. */
    public List<String> names() {
        return told.values().stream()
                .map(member -> member.info().name())
                .sorted()
                .toList();
    }

    /** Returns whether a connected tracker has sent its first set. */
    public boolean isLive() {
        return subscription.isLive();
    }

    /** Replaces the parameters. */
    public void update(Map<String, String> parameters) {
        subscription.update(parameters);
    }

    /** Waits for a tracker, and asks it once. */
    public List<FoundMember> query(String topic, Map<String, String> parameters) throws IOException {
        var registrars = await().until(search::getRegistrars, found -> found.length > 0);
        return search.session(registrars[0]).orElseThrow().query(topic, parameters);
    }

    @Override
    public void close() {
        search.close();
    }
}
