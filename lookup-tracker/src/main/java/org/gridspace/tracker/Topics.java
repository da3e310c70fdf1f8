package org.gridspace.tracker;

import java.util.HashMap;
import java.util.Map;

/** Lists the topics that a tracker serves. Stateless. */
final class Topics {
    private Topics() {}

    /** Creates the topics of one tracker, by name. The view is still empty. */
    static Map<String, Topic> of(MemberView view) {
        Map<String, Topic> topics = new HashMap<>();
        return topics;
    }
}
