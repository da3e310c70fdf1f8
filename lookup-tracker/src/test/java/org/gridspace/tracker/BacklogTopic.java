package org.gridspace.tracker;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FrameBody;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TrackerFrame.Type;

/** A topic for tests, which fills a connection with one large record and then queues changes behind it. */
final class BacklogTopic implements Topic {
    static final String NAME = "backlog";

    /** More than the buffers of a socket hold. */
    static final int RECORD_BYTES = 16 << 20;

    private final List<Subscriber> subscribers = new ArrayList<>();

    /** Queues a number of removals for a session that is not reading, half in each of two subscriptions. */
    static void queue(RawSession session, int removals) throws IOException {
        for (int id = 1; id <= 3; id++) {
            Map<String, String> parameters = id < 3 ? Map.of() : Map.of(NAME, Integer.toString(removals / 2));
            session.send(
                    Type.SUBSCRIBE,
                    id,
                    new FrameBody.Writer().text(NAME).pairs(parameters).bytes());
        }
    }

    @Override
    public void subscribe(Subscriber subscriber, Map<String, String> parameters) {
        if (parameters.isEmpty()) {
            subscribers.add(subscriber);
            return;
        }
        var large = new MemberInfo(MemberInfo.WORKER, "x".repeat(RECORD_BYTES), new UUID(1, 0), "", Map.of());
        subscriber.put(new FoundMember(large, Instant.EPOCH));
        for (int i = Integer.parseInt(parameters.get(NAME)); i > 0; i--) {
            var id = new UUID(0, i);
            subscribers.forEach(each -> each.remove(id));
        }
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }
}
