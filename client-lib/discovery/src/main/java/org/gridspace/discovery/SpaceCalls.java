package org.gridspace.discovery;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;

/**
 * Tells a worker which spaces it may have to serve. A Gridspace tracker pushes the spaces to which it calls the worker.
 * Other sources only list spaces, among which the worker chooses. Thread-safe.
 */
@Internal
public final class SpaceCalls implements AutoCloseable {
    /** The name of the tracker's topic. */
    public static final String TOPIC = "calls";

    private final TrackerDiscovery search;
    private final Gossip gossip;
    private final SpaceWatcher watcher;
    private final SpaceWatcher.Observer observer = this::refresh;
    private final Consumer<Listing> listener;
    private final TopicSubscription subscription;
    private List<FoundMember> listed = List.of(); // guarded by this, as is the next field
    private boolean isClosed;

    /**
     * The worker's current view of its calls. Immutable.
     *
     * @param pushed the spaces to which trackers have called the worker, and those that publish no demand. Their demand
     *     is not kept up to date.
     * @param isLive whether a tracker that calls workers is connected; if not, {@code pushed} is the last known state
     * @param listed the spaces known from other lookup services and from gossip
     * @param isInformed whether any tracker or member answers, so that new demand will become known
     */
    public record Listing(List<FoundMember> pushed, boolean isLive, List<FoundMember> listed, boolean isInformed) {}

    SpaceCalls(
            TrackerDiscovery search,
            Gossip gossip,
            SpaceWatcher watcher,
            Map<String, String> status,
            Consumer<Listing> listener) {
        this.search = search;
        this.gossip = gossip;
        this.watcher = watcher;
        this.listener = listener;
        synchronized (this) { // the first push may arrive before the field is set
            subscription = search.subscribe(TOPIC, status, (updated, removed) -> report());
        }
        watcher.add(observer);
    }

    /** Replaces the status that the trackers receive. An unchanged status sends nothing. Does not block. */
    public void update(Map<String, String> status) {
        subscription.update(status);
    }

    private boolean refresh() {
        List<FoundMember> now = search.plainRegistrars().isEmpty()
                ? gossip.unlisted(MemberQuery.SPACES)
                : search.queryMembers(MemberQuery.SPACES, TrackerClient.TIMEOUT_NANOS)
                        .members();
        synchronized (this) {
            listed = now;
            report();
        }
        return !now.isEmpty() || search.getRegistrars().length == 0; // gossip's records expire without notice
    }

    private synchronized void report() {
        if (!isClosed) {
            boolean isInformed = search.getRegistrars().length > 0 || gossip.replacesTrackers();
            listener.accept(new Listing(subscription.members(), subscription.isLive(), listed, isInformed));
        }
    }

    /** Ends the calls. The listener is not called after this method has returned. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        watcher.remove(observer);
        subscription.close();
    }
}
