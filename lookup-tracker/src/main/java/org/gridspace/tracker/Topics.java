package org.gridspace.tracker;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.gridspace.discovery.GridContacts;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.SpaceCalls;
import org.gridspace.discovery.StoredSpaces;

/** Lists the topics that a tracker serves. Stateless. */
final class Topics {
    private Topics() {}

    /** Creates the topics of one tracker, by name. The view is still empty. */
    static Map<String, Topic> of(MemberView view) {
        Map<String, Topic> topics = new HashMap<>();
        topics.put(MemberQuery.TOPIC, new MemberTopic(view));
        topics.put(StoredSpaces.TOPIC, new StoredSpaceTopic(view));
        topics.put(GridContacts.TOPIC, new ContactTopic(view, new Random()));
        topics.put(
                SpaceCalls.TOPIC,
                new CallTopic(view, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), System.nanoTime()));
        return topics;
    }
}
