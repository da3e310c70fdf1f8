package org.gridspace.discovery;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Asks the trackers for the spaces on disk that have registered since the trackers started, whether or not their hosts
 * still run. A standard Jini lookup service remembers none. Thread-safe.
 */
public final class StoredSpaces {
    /** The name of the tracker's topic. */
    public static final String TOPIC = "stored-spaces";

    /** The parameter with the ID of a space that the tracker shall forget. */
    public static final String DESTROYED = "destroyed";

    private final TrackerDiscovery search;

    StoredSpaces(TrackerDiscovery search) {
        this.search = search;
    }

    /** Returns whether a registered space keeps its data on disk. */
    public static boolean isStored(MemberInfo space) {
        return !"memory".equals(space.attributes().getOrDefault("durability", "memory"));
    }

    /** Returns the last registration of each space. */
    public List<FoundMember> list() {
        return ask(Map.of());
    }

    /** Makes the trackers forget a space that has ended. */
    public void forget(UUID destroyed) {
        ask(Map.of(DESTROYED, destroyed.toString()));
    }

    private List<FoundMember> ask(Map<String, String> parameters) {
        return Stream.of(search.getRegistrars())
                .flatMap(tracker -> search.session(tracker).stream())
                .flatMap(session -> search.call(() -> session.query(TOPIC, parameters)).stream())
                .flatMap(List::stream)
                .toList();
    }
}
