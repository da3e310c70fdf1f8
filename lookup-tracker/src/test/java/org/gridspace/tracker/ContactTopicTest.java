package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridContacts;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ContactTopicTest {
    private static final List<String> KINDS = List.of(MemberInfo.SPACE, MemberInfo.HOST, MemberInfo.WORKER);

    private final MemberView view = new MemberView();
    private final ContactTopic topic = new ContactTopic(view, new Random(62));
    private final List<Node> nodes = new ArrayList<>();
    private int messages;

    private final class Node implements Subscriber {
        final Map<UUID, FoundMember> contacts = new HashMap<>();

        @Override
        public @Nullable Member member() {
            return null;
        }

        @Override
        public void put(FoundMember record) {
            contacts.put(record.info().id(), record);
            messages++;
        }

        @Override
        public void remove(UUID id) {
            contacts.remove(id);
            messages++;
        }
    }

    private static FoundMember record(int node, int kind, String address, Map<String, String> attributes) {
        return new FoundMember(
                new MemberInfo(KINDS.get(kind), "node" + node, new UUID(node, kind), address, attributes),
                Instant.EPOCH);
    }

    /** Starts nodes until there are as many as given, and returns the messages that each has caused on average. */
    private double growTo(int size) {
        int added = size - nodes.size();
        messages = 0;
        while (nodes.size() < size) {
            var node = new Node();
            topic.subscribe(node, Map.of());
            for (int kind = 0; kind < KINDS.size(); kind++) {
                view.put(record(nodes.size(), kind, "here:1", Map.of("trackers", "first:1")));
            }
            nodes.add(node);
        }
        return (double) messages / added;
    }

    @Test
    void join_inAGridOfFiftyOrAThousandNodes_costsTheSame() {
        growTo(50);
        double small = growTo(100);
        growTo(950);

        assertThat(growTo(1_000)).isLessThan(1.2 * small);
        assertThat(nodes)
                .allMatch(node -> node.contacts.size() == GridContacts.MAX_OF_A_KIND + GridContacts.MAX_OTHERS + 1);
    }

    @Test
    void samples_afterGrowth_favorNeitherEarlyNorLateNodes() {
        growTo(500);

        for (int number : List.of(0, 250, 499)) {
            assertThat(nodes.stream().filter(node -> node.contacts.containsKey(new UUID(number, 0))))
                    .hasSizeBetween(4, 3 * GridContacts.MAX_OF_A_KIND);
        }
    }

    @Test
    void change_ofDemand_isSentToNobodyButOneOfAnAddressIs() {
        growTo(5);
        messages = 0;
        view.put(record(0, 0, "here:1", Map.of("trackers", "first:1", "demand", "jobs")));
        assertThat(messages).isZero();

        FoundMember moved = record(0, 0, "there:1", Map.of("trackers", "first:1"));
        view.put(moved);
        assertThat(nodes).allMatch(node -> node.contacts.containsValue(moved));
    }

    @Test
    void contacts_thatLeave_areReplaced() {
        growTo(100);
        for (int number = 0; number < 80; number++) {
            view.remove(new UUID(number, 0));
        }

        assertThat(nodes)
                .allSatisfy(node -> assertThat(MemberQuery.SPACES.select(node.contacts.values()))
                        .hasSize(GridContacts.MAX_OF_A_KIND)
                        .isSubsetOf(view.all()));
    }

    @Test
    void tracker_thatOneMemberOfManyNames_isKnownToAllWhileThatMemberStays() {
        growTo(200);
        FoundMember member = record(200, 2, "here:1", Map.of("trackers", "first:1,second:1"));
        FoundMember list = GridContacts.trackerList(member).orElseThrow();
        view.put(member);
        assertThat(nodes).allMatch(node -> node.contacts.containsValue(list));

        view.remove(member.info().id());
        assertThat(nodes).noneMatch(node -> node.contacts.containsValue(list));
    }
}
