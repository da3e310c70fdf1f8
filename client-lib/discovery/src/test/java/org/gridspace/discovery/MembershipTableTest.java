package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.junit.jupiter.api.Test;

class MembershipTableTest {
    private static final Member HOST = new Member("lab", "box", Set.of(Role.HOST), "box");
    private static final Member LENDER = new Member("lab", "lent", Set.of(Role.LENDER), "lent");

    private final FoundMember worker = member("w", Map.of());

    private static FoundMember member(String name, Map<String, String> attributes) {
        return new FoundMember(
                new MemberInfo(MemberInfo.WORKER, name, UUID.randomUUID(), "here:1", attributes), Instant.EPOCH);
    }

    private static MembershipTable table() {
        return new MembershipTable(new Random(1));
    }

    @Test
    void deadMember_toldBackAndForth_vanishesEverywhereAfterHalfAMinute() {
        var one = table();
        var other = table();
        long ahead = 1_000_000; // offset of the other member's clock
        one.merge(List.of(new MemberSighting(worker, 0, true)), 0);
        for (long now = 0; now < 30_000; now += 1_000) {
            other.merge(one.sightings(now), now + ahead);
            one.merge(other.sightings(now + ahead), now);
            assertThat(other.sightings(now + ahead)).hasSize(1);
        }

        assertThat(one.sightings(30_000)).isEmpty();
        assertThat(other.sightings(30_000 + ahead)).isEmpty();
    }

    private static MemberSighting sighting(String kind, UUID id, String address) {
        return new MemberSighting(
                new FoundMember(new MemberInfo(kind, "render", id, address, Map.of()), Instant.EPOCH), 0, true);
    }

    @Test
    void merge_fromALender_acceptsOnlyItsOwnWorkers() {
        var table = table();
        MemberSighting space = sighting(MemberInfo.SPACE, UUID.randomUUID(), "host:1");
        MemberSighting othersWorker = sighting(MemberInfo.WORKER, ServiceIds.newId(HOST), "host:2");
        MemberSighting ownWorker = sighting(MemberInfo.WORKER, ServiceIds.newId(LENDER), "lent:1");
        table.merge(new GossipMessage(HOST, List.of(space, othersWorker), 0, null), 0);

        List<MemberSighting> claims = List.of(
                ownWorker,
                sighting(MemberInfo.SPACE, ServiceIds.newId(LENDER), "lent:2"),
                sighting(MemberInfo.SPACE, space.member().info().id(), "lent:3"),
                sighting(MemberInfo.WORKER, space.member().info().id(), "lent:4"),
                sighting(MemberInfo.WORKER, othersWorker.member().info().id(), "lent:5"));
        table.merge(new GossipMessage(LENDER, claims, 0, null), 1);

        assertThat(table.sightings(1))
                .extracting(MemberSighting::member)
                .containsExactlyInAnyOrder(
                        space.member(), othersWorker.member(), LenderRules.verified(LENDER, ownWorker.member()));
    }

    @Test
    void merge_fromALenderThatNamesTrackersAndAnotherOwner_believesNeither() {
        var table = table();
        var info = new MemberInfo(
                MemberInfo.WORKER,
                "w",
                ServiceIds.newId(LENDER),
                "lent:1",
                Map.of("trackers", "lent:2", "slots", "4", "whose", "ada ada"));
        var sighting = new MemberSighting(new FoundMember(info, Instant.EPOCH), 0, true);

        table.merge(new GossipMessage(LENDER, List.of(sighting), 0, null), 0);

        assertThat(table.sightings(0))
                .extracting(each -> each.member().info().attributes())
                .containsExactly(Map.of("slots", "4", "whose", "lent lent"));
    }

    @Test
    void merge_manyMessagesFromALender_cannotFillTheTable() {
        var table = table();
        for (int i = 0; i < 2 * LenderRules.MAX_WORKERS; i++) {
            MemberSighting another = sighting(MemberInfo.WORKER, ServiceIds.newId(LENDER), "lent:" + i);
            table.merge(new GossipMessage(LENDER, List.of(another), 0, null), 0);
        }

        assertThat(table.sightings(0)).hasSize(LenderRules.MAX_WORKERS);
    }

    @Test
    void listed_byATracker_replacesHearsayButNotWhoCameByItself() {
        var known = table();
        known.merge(
                List.of(
                        new MemberSighting(worker, 0, true),
                        new MemberSighting(member("heard of", Map.of()), 5, false)),
                0);
        known.replaceListed(MemberQuery.ALL, List.of(), 1);

        assertThat(known.sightings(2)).extracting(MemberSighting::member).containsExactly(worker);
    }

    @Test
    void told_tooMany_keepsABoundedNumber() {
        var known = table();
        known.merge(
                Stream.generate(() -> new MemberSighting(member("w", Map.of()), 0, false))
                        .limit(2L * MemberSighting.MAX_MEMBERS)
                        .toList(),
                0);

        assertThat(known.sightings(0)).hasSize(MemberSighting.MAX_MEMBERS);
    }

    @Test
    void listed_forANarrowQueryOrAsASample_removesNoOtherMember() {
        var known = table();
        known.merge(List.of(new MemberSighting(worker, 5, false)), 0);
        known.replaceListed(MemberQuery.SPACES, List.of(), 1);
        known.replaceListed(MemberQuery.WORKERS.sample(1), List.of(member("other", Map.of())), 1);

        assertThat(known.sightings(2)).extracting(MemberSighting::member).contains(worker);
    }

    @Test
    void merge_intoAnEmptyTable_acceptsOldRecordsOnlyIfAMemberReportsALargeGrid() {
        List<MemberSighting> old = List.of(new MemberSighting(worker, 200_000, false));
        var known = table();
        known.merge(new GossipMessage(LENDER, List.of(), 3_000, null), 0);
        known.merge(new GossipMessage(HOST, old, 10, null), 0);
        assertThat(known.sightings(0)).isEmpty();

        known.merge(new GossipMessage(HOST, old, 3_000, null), 0);
        assertThat(known.sightings(0)).hasSize(1);
    }

    @Test
    void sample_ofALargeTable_alwaysHasTheSpaceWithDemandAndWhatWasAskedFor() {
        var demand = new SpaceDemand(true, List.of(new SpaceDemand.Want(WorkerNeeds.ANY, 1, 1)));
        var busy = new FoundMember(
                new MemberInfo(
                        MemberInfo.SPACE,
                        "busy",
                        UUID.randomUUID(),
                        "here:1",
                        Map.of(SpaceDemand.ATTRIBUTE, demand.text())),
                Instant.EPOCH);
        Stream<FoundMember> many = Stream.generate(() -> member("many", Map.of()));
        var known = table();
        known.replaceListed(
                MemberQuery.ALL,
                Stream.concat(many.limit(3_000), Stream.of(busy, worker)).toList(),
                0);

        assertThat(known.sample(MemberQuery.WORKERS.named("w"), 1))
                .hasSizeLessThanOrEqualTo(MembershipTable.SAMPLE_SIZE + 1)
                .extracting(MemberSighting::member)
                .contains(busy, worker);
    }

    @Test
    void firstHand_afterNewerHearsay_staysUntilATrackerListsTheMember() {
        var known = table();
        known.merge(List.of(new MemberSighting(worker, 0, true)), 0);
        known.merge(List.of(new MemberSighting(worker, 90, false)), 100);
        assertThat(known.firstHand(100)).containsExactly(worker);

        known.replaceListed(MemberQuery.ALL, List.of(worker), 200);
        assertThat(known.firstHand(200)).isEmpty();
    }
}
