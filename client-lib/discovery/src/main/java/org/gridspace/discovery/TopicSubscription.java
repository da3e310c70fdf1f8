package org.gridspace.discovery;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to one topic at all Gridspace trackers, and merges the member records that they push. The records of a
 * lost tracker are kept until some tracker has served this subscription for one and a half registration leases, because
 * a tracker that has just come back lists only the members that have already reconnected.
 *
 * <p>Thread-safe, and no method blocks: the event thread of the discovery writes to the trackers and calls the listener.
 */
final class TopicSubscription implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TopicSubscription.class.getName());

    private final String topic;
    private final Listener listener;
    private final ScheduledExecutorService events;
    private final Consumer<TopicSubscription> onClose;
    private final long settleNanos = TimeUnit.MILLISECONDS.toNanos(Timeout.REGISTRATION_LEASE.millis()) / 2 * 3;

    // The following fields are guarded by this.
    private final Map<TrackerSession, Feed> feeds = new HashMap<>();
    private final Map<UUID, FoundMember> merged = new LinkedHashMap<>();
    private final Set<UUID> unreported = new LinkedHashSet<>();
    private Map<String, String> parameters;
    private List<TrackerSession> sessions = List.of();
    private boolean wasLive;
    private boolean isSendDue;
    private boolean isReportDue;
    private boolean isClosed;

    /** Receives the changes of the merged records, one call at a time. It must not block. */
    interface Listener {
        /** Reports added or changed records, and removed IDs. Also called when {@link #isLive} has changed. */
        void changed(List<FoundMember> updated, Set<UUID> removed);
    }

    TopicSubscription(
            String topic,
            Map<String, String> parameters,
            Listener listener,
            ScheduledExecutorService events,
            Consumer<TopicSubscription> onClose) {
        this.topic = topic;
        this.parameters = FrameBody.checkParameters(parameters);
        this.listener = listener;
        this.events = events;
        this.onClose = onClose;
    }

    synchronized List<FoundMember> members() {
        return List.copyOf(merged.values());
    }

    /** Returns whether a connected tracker has sent its first set of records. */
    synchronized boolean isLive() {
        return feeds.values().stream().anyMatch(feed -> feed.isLive);
    }

    /**
     * Replaces the parameters. The trackers receive only the latest ones.
     *
     * @throws IllegalArgumentException if the parameters exceed the limits
     */
    synchronized void update(Map<String, String> latest) {
        if (!latest.equals(parameters)) {
            parameters = FrameBody.checkParameters(latest);
            sendLater();
        }
    }

    /** Sets the trackers at which to subscribe. */
    synchronized void setSessions(List<TrackerSession> open) {
        sessions = isClosed ? List.of() : open;
        sendLater();
    }

    private void sendLater() {
        if (!isSendDue) {
            isSendDue = true;
            schedule(this::send, 0);
        }
    }

    private void schedule(Runnable task, long nanos) {
        try {
            events.schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "Not following a subscription any more, because discovery has been stopped", e);
        }
    }

    /** Tells each tracker what has changed. Writes without the lock, which the reading threads need. */
    private void send() {
        List<Feed> ended = new ArrayList<>();
        List<Feed> current;
        Map<String, String> latest;
        synchronized (this) {
            isSendDue = false;
            latest = parameters;
            feeds.values().stream()
                    .filter(feed -> !sessions.contains(feed.session))
                    .forEach(ended::add);
            ended.forEach(this::drop);
            sessions.forEach(session -> feeds.computeIfAbsent(session, Feed::new));
            current = List.copyOf(feeds.values());
        }
        ended.forEach(feed -> feed.session.unsubscribe(feed.id));
        current.forEach(feed -> feed.send(latest));
    }

    private synchronized void drop(Feed feed) {
        if (feeds.remove(feed.session, feed)) {
            prune();
            schedule(this::prune, settleNanos);
        }
    }

    /** Removes the records that no connected tracker lists, if one of these trackers can be expected to know all. */
    private synchronized void prune() {
        long now = System.nanoTime();
        if (feeds.values().stream().anyMatch(feed -> feed.isLive && now - feed.liveSinceNanos >= settleNanos)) {
            List.copyOf(merged.keySet()).forEach(id -> merge(id, null));
        }
        reportLater();
    }

    /** Chooses the record of the process that joined last and, among those, the one that has just arrived. */
    private void merge(UUID id, @Nullable FoundMember arrived) {
        FoundMember best = arrived;
        for (Feed feed : feeds.values()) {
            FoundMember other = feed.records.get(id);
            if (other != null && (best == null || other.since().isAfter(best.since()))) {
                best = other;
            }
        }
        if (best == null ? merged.remove(id) != null : !best.equals(merged.put(id, best))) {
            unreported.add(id);
        }
    }

    private void reportLater() {
        if (!isReportDue) {
            isReportDue = true;
            schedule(this::report, 0);
        }
    }

    private void report() {
        List<FoundMember> updated = new ArrayList<>();
        Set<UUID> removed = new HashSet<>();
        synchronized (this) {
            isReportDue = false;
            if (isClosed || (unreported.isEmpty() && wasLive == isLive())) {
                return;
            }
            wasLive = isLive();
            for (UUID id : unreported) {
                FoundMember member = merged.get(id);
                if (member == null) {
                    removed.add(id);
                } else {
                    updated.add(member);
                }
            }
            unreported.clear();
        }
        try {
            listener.changed(updated, removed);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "A listener for changes of members threw an exception", e);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            setSessions(List.of());
        }
        onClose.accept(this);
    }

    /** The subscription at one tracker. */
    private final class Feed implements TrackerSession.Receiver {
        final TrackerSession session;
        final Map<UUID, FoundMember> records = new HashMap<>(); // this and the next two fields are guarded by the owner
        boolean isLive;
        long liveSinceNanos;
        int id; // this and the next field are confined to the event thread
        private @Nullable Map<String, String> sent;

        Feed(TrackerSession session) {
            this.session = session;
        }

        void send(Map<String, String> latest) {
            if (sent == null) {
                id = session.subscribe(topic, latest, this);
            } else if (!sent.equals(latest)) {
                session.update(id, latest);
            }
            sent = latest;
        }

        @Override
        public void changed(List<UUID> removed, List<FoundMember> arrived) throws ProtocolException {
            synchronized (TopicSubscription.this) {
                if (!equals(feeds.get(session))) {
                    return;
                }
                if (!isLive) {
                    isLive = true;
                    liveSinceNanos = System.nanoTime();
                    if (!merged.isEmpty()) {
                        schedule(TopicSubscription.this::prune, settleNanos);
                    }
                }
                for (UUID gone : removed) {
                    records.remove(gone);
                    merge(gone, null);
                }
                for (FoundMember member : arrived) {
                    records.put(member.info().id(), member);
                    merge(member.info().id(), member);
                }
                reportLater();
                if (records.size() > TrackerFrame.MAX_RECORDS) {
                    throw new ProtocolException(
                            "a subscription has more than " + TrackerFrame.MAX_RECORDS + " records");
                }
            }
        }

        @Override
        public void refused(String reason) {
            LOG.log(Level.WARNING, "A tracker does not send the changes of the topic {0}: {1}", topic, reason);
            drop(this);
        }
    }
}
