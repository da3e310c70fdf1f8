package org.gridspace.discovery;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.discovery.DiscoveryEvent;
import net.jini.discovery.DiscoveryListener;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.UnicastDiscovery.DiscoveredTracker;

/**
 * Tells the listeners and subscriptions of one {@link TrackerDiscovery} which trackers answer. Uses one daemon thread,
 * which calls the listeners without a lock. Thread-safe.
 */
final class TrackerListeners implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TrackerListeners.class.getName());

    private final Object source;
    private final ScheduledThreadPoolExecutor events =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.numbered("gridspace-tracker-events"));
    private final List<DiscoveryListener> listeners = new ArrayList<>(); // this and the rest are guarded by this
    private final List<TopicSubscription> subscriptions = new ArrayList<>();
    private List<DiscoveredTracker> trackers = List.of();

    /** Creates an instance whose events name the given source. */
    TrackerListeners(Object source) {
        this.source = source;
        events.setKeepAliveTime(10, TimeUnit.SECONDS);
        events.allowCoreThreadTimeOut(true);
        events.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    synchronized void add(DiscoveryListener listener) {
        listeners.add(listener);
        trackers.forEach(tracker -> notifyListeners(List.of(listener), tracker, true));
    }

    synchronized void remove(DiscoveryListener listener) {
        listeners.remove(listener);
    }

    synchronized TopicSubscription subscribe(
            String topic, Map<String, String> parameters, TopicSubscription.Listener listener) {
        var subscription = new TopicSubscription(topic, parameters, listener, events, this::forget);
        subscriptions.add(subscription);
        subscription.setSessions(sessions());
        return subscription;
    }

    private synchronized void forget(TopicSubscription subscription) {
        subscriptions.remove(subscription);
    }

    private List<TrackerSession> sessions() {
        return trackers.stream()
                .flatMap(tracker -> Stream.ofNullable(tracker.session()))
                .toList();
    }

    /** Reports how the given trackers differ from the previous ones, and returns whether they do. */
    synchronized boolean setTrackers(Collection<DiscoveredTracker> now) {
        List<DiscoveredTracker> lost = without(trackers, now);
        List<DiscoveredTracker> added = without(now, trackers);
        if (lost.isEmpty() && added.isEmpty()) {
            return false;
        }
        trackers = List.copyOf(now);
        subscriptions.forEach(subscription -> subscription.setSessions(sessions()));
        List<DiscoveryListener> all = List.copyOf(listeners);
        lost.forEach(tracker -> notifyListeners(all, tracker, false));
        added.forEach(tracker -> notifyListeners(all, tracker, true));
        return true;
    }

    private static List<DiscoveredTracker> without(
            Collection<DiscoveredTracker> some, Collection<DiscoveredTracker> others) {
        return some.stream()
                .filter(tracker -> others.stream().noneMatch(tracker::isSame))
                .toList();
    }

    private void notifyListeners(List<DiscoveryListener> all, DiscoveredTracker tracker, boolean added) {
        if (events.isShutdown()) {
            return;
        }
        Map<ServiceRegistrar, String[]> groups = new HashMap<>();
        groups.put(tracker.registrar(), tracker.groups());
        DiscoveryEvent event = new DiscoveryEvent(source, groups);
        events.execute(() -> {
            for (DiscoveryListener listener : all) {
                try {
                    if (added) {
                        listener.discovered(event);
                    } else {
                        listener.discarded(event);
                    }
                } catch (RuntimeException e) {
                    LOG.log(Level.WARNING, "A discovery listener threw an exception", e);
                }
            }
        });
    }

    /** Ends the subscriptions, because their sessions may stay open for another discovery. */
    @Override
    public synchronized void close() {
        listeners.clear();
        List.copyOf(subscriptions).forEach(TopicSubscription::close);
        events.shutdown();
    }
}
