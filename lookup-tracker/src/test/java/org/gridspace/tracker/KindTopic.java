package org.gridspace.tracker;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.discovery.FoundMember;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.Member;

/** A topic for tests, which selects the members of the kind that its parameter names. */
final class KindTopic implements Topic {
    static final String NAME = "kind";

    private final MemberView view;
    private final Map<Subscriber, String> kinds = new HashMap<>();

    private KindTopic(MemberView view) {
        this.view = view;
        view.addListener((before, after) -> kinds.forEach((subscriber, kind) -> {
            if (after != null && after.info().kind().equals(kind)) {
                subscriber.put(after);
            } else if (before != null && before.info().kind().equals(kind)) {
                subscriber.remove(before.info().id());
            }
        }));
    }

    /** Starts a tracker that has this topic besides its own. */
    static TrackerServer tracker(TrackerConfig config, TrackerPortLimits limits) throws IOException {
        return tracker(config, limits, Map.of());
    }

    /** Starts a tracker that also has the given topics. */
    static TrackerServer tracker(TrackerConfig config, TrackerPortLimits limits, Map<String, Topic> more)
            throws IOException {
        return tracker(config, null, limits, more);
    }

    /** Starts a tracker that may have the certificate authority. */
    static TrackerServer tracker(
            TrackerConfig config, CertificateService authority, TrackerPortLimits limits, Map<String, Topic> more)
            throws IOException {
        return TrackerServer.start(config, authority, limits, view -> {
            Map<String, Topic> topics = new HashMap<>(Topics.of(view));
            topics.put(NAME, new KindTopic(view));
            topics.putAll(more);
            return topics;
        });
    }

    static Map<String, String> of(String kind) {
        return Map.of(NAME, kind);
    }

    @Override
    public void subscribe(Subscriber subscriber, Map<String, String> parameters) {
        kinds.put(subscriber, parameters.get(NAME));
        view.ofKind(parameters.get(NAME)).forEach(subscriber::put);
    }

    @Override
    public void update(Subscriber subscriber, Map<String, String> parameters) {
        view.ofKind(kinds.get(subscriber))
                .forEach(member -> subscriber.remove(member.info().id()));
        subscribe(subscriber, parameters);
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        kinds.remove(subscriber);
    }

    @Override
    public Collection<FoundMember> query(Member caller, Map<String, String> parameters) {
        return view.ofKind(parameters.get(NAME));
    }
}
