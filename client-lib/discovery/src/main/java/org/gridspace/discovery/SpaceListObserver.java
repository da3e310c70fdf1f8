package org.gridspace.discovery;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gridspace.client.SpaceAddress;
import org.jspecify.annotations.Nullable;

/** Implements {@link GridDiscovery#onSpaces} for one listener, which runs on the watcher's thread. Thread-safe. */
final class SpaceListObserver implements SpaceWatcher.Observer, AutoCloseable {
    private static final Logger LOG = System.getLogger(SpaceListObserver.class.getName());

    private final GridDiscovery discovery;
    private final SpaceWatcher watcher;
    private final Consumer<List<FoundSpace>> listener;
    private final TopicSubscription subscription;
    private Set<SpaceAddress> pushed = Set.of(); // guarded by this, as is the next field
    private boolean wasLive;
    private @Nullable List<SpaceAddress> reported; // confined to the watcher's thread

    SpaceListObserver(
            GridDiscovery discovery,
            TrackerDiscovery search,
            SpaceWatcher watcher,
            Consumer<List<FoundSpace>> listener) {
        this.discovery = discovery;
        this.watcher = watcher;
        this.listener = listener;
        synchronized (this) { // the first push may arrive before the field is set
            subscription = search.subscribe(
                    MemberQuery.TOPIC, MemberQuery.SPACES.parameters(), (updated, removed) -> onPush());
        }
        watcher.add(this);
    }

    /** Ignores the frequent changes that concern only a space's attributes. */
    private synchronized void onPush() {
        Set<SpaceAddress> now = discovery.spacesAmong(subscription.members()).stream()
                .map(FoundSpace::address)
                .collect(Collectors.toSet());
        if (!now.equals(pushed) || wasLive != subscription.isLive()) {
            pushed = now;
            wasLive = subscription.isLive();
            watcher.wakeUp();
        }
    }

    @Override
    public boolean refresh() {
        List<FoundSpace> spaces = discovery.spaces();
        List<SpaceAddress> addresses = spaces.stream().map(FoundSpace::address).toList();
        if (!addresses.equals(reported)) {
            reported = addresses;
            try {
                listener.accept(spaces);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "A listener for changes of spaces threw an exception", e);
            }
        }
        synchronized (this) {
            return !wasLive || !pushed.equals(Set.copyOf(addresses)); // an unlisted space counts while it answers
        }
    }

    @Override
    public void close() {
        watcher.remove(this);
        subscription.close();
    }
}
