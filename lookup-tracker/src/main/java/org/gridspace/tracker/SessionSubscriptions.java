package org.gridspace.tracker;

import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FrameBody;
import org.gridspace.discovery.TrackerFrame;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of one {@link MemberSession}. While the member is not reading, their changes are merged by ID.
 * Confined to the port's thread.
 */
final class SessionSubscriptions {
    private static final int MAX_SUBSCRIPTIONS = 64;
    private static final int MAX_OF_A_LENDER = 16;
    private static final int MAX_QUEUED_OF_A_LENDER = 1_024;

    /** The approximate memory for one queued change. The record itself is shared with the topic. */
    private static final long CHANGE_BYTES = 100;

    private final Connections.Connection connection;
    private final TopicRunner topics;
    private final Map<Integer, Feed> feeds = new HashMap<>();
    private long heldBytes;
    private boolean isFlushDue;

    SessionSubscriptions(Connections.Connection connection, TopicRunner topics) {
        this.connection = connection;
        this.topics = topics;
    }

    /** Starts a subscription and sends its first set, even if that is empty. */
    void start(int id, Topic topic, Map<String, String> parameters) throws ProtocolException {
        int limit = connection.isLender() ? MAX_OF_A_LENDER : MAX_SUBSCRIPTIONS;
        if (feeds.containsKey(id)) {
            throw new ProtocolException("the ID of a subscription is used twice");
        } else if (feeds.size() >= limit) {
            throw new IllegalArgumentException("a connection may have at most " + limit + " subscriptions");
        }
        var feed = new Feed(id, topic);
        feeds.put(id, feed);
        topics.runDueSoon();
        topic.subscribe(feed, parameters);
        feed.send();
    }

    /** Changes the parameters of a subscription, unless it has been refused in the meantime. */
    void update(int id, Map<String, String> parameters) {
        Feed feed = feeds.get(id);
        if (feed != null) {
            topics.runDueSoon();
            feed.topic.update(feed, parameters);
        }
    }

    void end(int id) {
        Feed feed = feeds.remove(id);
        if (feed != null) {
            topics.runDueSoon();
            TopicRunner.guard(() -> feed.topic.unsubscribe(feed));
        }
    }

    void endAll() {
        List.copyOf(feeds.keySet()).forEach(this::end);
    }

    /** Sends the changes for as long as the member is reading, and limits those that remain. */
    void flush() {
        isFlushDue = false;
        int queued = 0;
        for (Feed feed : feeds.values()) {
            if (!feed.unsent.isEmpty() && connection.channel.isWritable()) {
                feed.send();
            }
            queued += feed.unsent.size();
        }
        if (queued > (connection.isLender() ? MAX_QUEUED_OF_A_LENDER : TrackerFrame.MAX_RECORDS)) {
            connection.close("it does not read the changes of its subscriptions");
        } else {
            connection.hold(queued * CHANGE_BYTES - heldBytes);
            heldBytes = queued * CHANGE_BYTES;
        }
    }

    private final class Feed implements Subscriber {
        final int id;
        final Topic topic;

        /** The latest record for each ID that has changed, or null if it has been removed. */
        Map<UUID, @Nullable FoundMember> unsent = new LinkedHashMap<>();

        Feed(int id, Topic topic) {
            this.id = id;
            this.topic = topic;
        }

        @Override
        public @Nullable Member member() {
            return connection.member();
        }

        @Override
        public void put(FoundMember record) {
            change(record.info().id(), record);
        }

        @Override
        public void remove(UUID member) {
            change(member, null);
        }

        private void change(UUID member, @Nullable FoundMember record) {
            unsent.put(member, record);
            if (!isFlushDue) {
                isFlushDue = true;
                topics.later(SessionSubscriptions.this::flush);
            }
        }

        void send() {
            List<UUID> removed = new ArrayList<>();
            List<FoundMember> records = new ArrayList<>();
            unsent.forEach((member, record) -> {
                if (record == null) {
                    removed.add(member);
                } else {
                    records.add(record);
                }
            });
            unsent = new LinkedHashMap<>();
            byte[] body = new FrameBody.Writer().ids(removed).members(records).bytes();
            connection.send(new TrackerFrame(TrackerFrame.Type.CHANGES, id, body).bytes());
        }
    }
}
