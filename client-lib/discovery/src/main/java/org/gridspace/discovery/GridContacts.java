package org.gridspace.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceRegistrar;
import org.jspecify.annotations.Nullable;

/**
 * Holds the bounded random sample of members with which a process begins to gossip when it loses its trackers, and
 * from which it learns of other trackers. A Gridspace tracker pushes the sample, and sends nothing while the grid is
 * unchanged. Other lookup services are polled. Thread-safe.
 */
public final class GridContacts {
    /** The name of the tracker's topic that pushes the contacts. */
    public static final String TOPIC = "contacts";

    /** The maximum number of spaces, of trackers, and of lists of trackers among the contacts. */
    public static final int MAX_OF_A_KIND = 16;

    /** The maximum number of contacts that are neither spaces nor trackers. */
    public static final int MAX_OTHERS = 32;

    /** The interval at which lookup services that push nothing are polled. */
    static final long REFRESH_MILLIS = 30_000;

    private static final String TRACKER_LIST = "tracker-list";
    private static final int MAX_LIST_CHARS = 1_024;
    private static final List<MemberQuery> POLLS = List.of(
            MemberQuery.ofKind(MemberInfo.TRACKER).sample(MAX_OF_A_KIND),
            MemberQuery.SPACES.sample(MAX_OF_A_KIND),
            MemberQuery.WORKERS.sample(MAX_OTHERS));

    private volatile @Nullable TopicSubscription pushed;
    private volatile List<FoundMember> polled = List.of();
    private Set<ServiceRegistrar> polledTrackers = Set.of(); // confined to the caller of poll, as is the next field
    private long polledMillis;

    GridContacts() {}

    /** Returns whether two descriptions of a member differ in something that a contact needs. */
    public static boolean differ(FoundMember before, FoundMember after) {
        MemberInfo one = before.info();
        MemberInfo other = after.info();
        return !one.name().equals(other.name())
                || !one.address().equals(other.address())
                || Stream.of(GossipEndpoint.ATTRIBUTE, NodeCard.ATTRIBUTE)
                        .anyMatch(name -> !Objects.equals(
                                one.attributes().get(name), other.attributes().get(name)));
    }

    /**
     * Returns a record that holds only the list of trackers with which a member was configured. Members with the same
     * list have equal records.
     */
    public static Optional<FoundMember> trackerList(FoundMember member) {
        return Optional.ofNullable(member.info().attributes().get(TrackerHints.TRACKERS))
                .filter(list -> list.length() <= MAX_LIST_CHARS)
                .map(list -> new MemberInfo(
                        TRACKER_LIST,
                        "",
                        UUID.nameUUIDFromBytes(list.getBytes(UTF_8)),
                        "",
                        Map.of(TrackerHints.TRACKERS, list)))
                .map(info -> new FoundMember(info, Instant.EPOCH));
    }

    /** Receives the contacts through the given search from now on. The listener must not block. */
    void subscribe(TrackerDiscovery search, Runnable listener) {
        close();
        pushed = search.subscribe(TOPIC, Map.of(), (updated, removed) -> listener.run());
    }

    /** Asks for a sample if some lookup service pushes none, and the last is old. May block for some seconds. */
    void poll(TrackerDiscovery search, long nowMillis) {
        Set<ServiceRegistrar> trackers = Set.copyOf(search.plainRegistrars());
        if (trackers.equals(polledTrackers) && nowMillis - polledMillis < REFRESH_MILLIS / 2) {
            return;
        }
        polledTrackers = trackers;
        polledMillis = nowMillis;
        List<FoundMember> sample = new ArrayList<>();
        for (MemberQuery query : trackers.isEmpty() ? List.<MemberQuery>of() : POLLS) {
            TrackerClient.MemberList answer = search.queryMembers(query, TrackerClient.TIMEOUT_NANOS);
            if (answer.answers() == 0) {
                return; // the last sample is needed now
            }
            sample.addAll(answer.members());
        }
        polled = sample;
    }

    /** Returns the contacts, and records that hold only lists of trackers. */
    List<FoundMember> records() {
        TopicSubscription subscription = pushed;
        return Stream.concat(subscription == null ? Stream.empty() : subscription.members().stream(), polled.stream())
                .toList();
    }

    /** Returns the contacts. Their attributes may be out of date. */
    List<FoundMember> members() {
        return records().stream()
                .filter(record -> !record.info().kind().equals(TRACKER_LIST))
                .toList();
    }

    /** Returns whether the grid is too large for all its members to be among the given contacts. */
    static boolean areSample(List<FoundMember> members) {
        return members.size() >= MAX_OTHERS
                || MemberQuery.SPACES.select(members).size() >= MAX_OF_A_KIND;
    }

    /** Ends the subscription. */
    void close() {
        TopicSubscription subscription = pushed;
        if (subscription != null) {
            subscription.close();
        }
    }
}
