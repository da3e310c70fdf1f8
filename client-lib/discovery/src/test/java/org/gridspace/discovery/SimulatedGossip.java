package org.gridspace.discovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.vocabulary.HostPort;

/** Runs the tables and plans of many nodes that have just lost their tracker, in simulated time and without sockets. */
final class SimulatedGossip {
    private static final long STEP_MILLIS = 100;

    final List<Node> nodes = new ArrayList<>();
    long nowMillis;
    int largestMessage;

    private final Map<GossipEndpoint, Node> byEndpoint = new HashMap<>();
    private final Map<UUID, Node> byMember = new HashMap<>();

    /** One process with its members, the first of which is its space if it has one. */
    final class Node {
        final GossipEndpoint endpoint;
        final List<FoundMember> members = new ArrayList<>();
        final MembershipTable table;
        final GossipPlan plan;
        boolean isAlive = true;
        boolean isBehindNat;
        int calls;
        int answers;
        long records;
        private long contactMillis = -GridMember.LEASE_MILLIS;
        private List<GossipEndpoint> cached = List.of();

        private Node(int number, List<String> kinds, Random random) {
            endpoint = new GossipEndpoint(new HostPort("node" + number, 1), "grid");
            table = new MembershipTable(random);
            plan = new GossipPlan(random, 0);
            for (String kind : kinds) {
                var id = new UUID(random.nextLong(), random.nextLong());
                members.add(member(kind, id, SpaceDemand.NONE));
                byMember.put(id, this);
            }
            members.forEach(table::add);
        }

        private FoundMember member(String kind, UUID id, SpaceDemand demand) {
            String name = endpoint.place().host();
            Map<String, String> attributes = kind.equals(MemberInfo.SPACE)
                    ? Map.of(NodeCard.ATTRIBUTE, name, SpaceDemand.ATTRIBUTE, demand.text())
                    : Map.of();
            return new FoundMember(new MemberInfo(kind, name, id, name + ":2", attributes), Instant.EPOCH);
        }

        /** Publishes the demand of this node's space, and returns the new record. */
        FoundMember publish(SpaceDemand demand) {
            members.set(0, member(MemberInfo.SPACE, members.get(0).info().id(), demand));
            if (table.add(members.get(0))) {
                plan.spread(GossipPlan.WIDE, nowMillis);
            }
            return members.get(0);
        }

        List<FoundMember> known() {
            return table.sightings(nowMillis).stream()
                    .map(MemberSighting::member)
                    .toList();
        }

        private List<GossipEndpoint> endpoints(Stream<FoundMember> of) {
            return of.map(member -> byMember.get(member.info().id()).endpoint)
                    .filter(other -> !other.equals(endpoint))
                    .distinct()
                    .toList();
        }

        private void step() {
            if (!isAlive || plan.millisUntilDue(nowMillis) > 0 && !plan.isSpreading()) {
                return;
            }
            List<FoundMember> known = known();
            var targets = new GossipPlan.Targets(
                    Stream.concat(endpoints(known.stream()).stream(), cached.stream())
                            .distinct()
                            .toList(),
                    endpoints(known.stream().filter(member -> MemberQuery.SPACES.matches(member.info()))),
                    nowMillis - contactMillis < GridMember.LEASE_MILLIS,
                    table.isLarge(nowMillis));
            for (GossipEndpoint target : plan.takeDue(targets, nowMillis)) {
                Node other = byEndpoint.get(target);
                boolean isReachable = other.isAlive && !other.isBehindNat;
                calls++;
                if (isReachable) {
                    other.answers++;
                    other.receive(this);
                    receive(other);
                }
                plan.ended(target, isReachable);
            }
        }

        private void receive(Node sender) {
            var message = new GossipMessage(null, sender.table.sample(null, nowMillis), sender.table.size(), null);
            records += message.sightings().size();
            largestMessage = Math.max(largestMessage, message.sightings().size());
            contactMillis = nowMillis;
            if (table.merge(message, nowMillis) == MembershipTable.News.DEMAND) {
                plan.spread(GossipPlan.RELAYED, nowMillis);
            }
        }
    }

    /** Creates nodes with a space, a host and a worker each, followed by workers behind NAT. */
    SimulatedGossip(int nodeCount, int hiddenWorkers, long seed) {
        var random = new Random(seed);
        for (int i = 0; i < nodeCount + hiddenWorkers; i++) {
            List<String> kinds = List.of(MemberInfo.SPACE, MemberInfo.HOST, MemberInfo.WORKER);
            var node = new Node(i, i < nodeCount ? kinds : List.of(MemberInfo.WORKER), random);
            node.isBehindNat = i >= nodeCount;
            nodes.add(node);
            byEndpoint.put(node.endpoint, node);
        }
        List<FoundMember> spaces = new ArrayList<>(MemberQuery.SPACES.select(members()));
        List<FoundMember> others = new ArrayList<>(members());
        others.removeAll(Set.copyOf(spaces));
        for (Node node : nodes) {
            Collections.shuffle(spaces, random);
            Collections.shuffle(others, random);
            List<FoundMember> contacts = Stream.concat(
                            spaces.stream().limit(GridContacts.MAX_OF_A_KIND),
                            others.stream().limit(GridContacts.MAX_OTHERS))
                    .toList();
            node.table.assume(contacts, 0);
            node.cached = node.endpoints(contacts.stream());
            node.plan.postpone(GridContacts.areSample(contacts), 0);
        }
    }

    /** Returns the members of the living nodes. */
    List<FoundMember> members() {
        return nodes.stream()
                .filter(node -> node.isAlive)
                .flatMap(node -> node.members.stream())
                .toList();
    }

    void run(int seconds) {
        for (long end = nowMillis + 1_000L * seconds; nowMillis < end; nowMillis += STEP_MILLIS) {
            nodes.forEach(Node::step);
        }
    }
}
