package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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

    @Test
    void deadMember_toldBackAndForth_vanishesEverywhereAfterHalfAMinute() {
        var one = new MembershipTable();
        var other = new MembershipTable();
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
        var table = new MembershipTable();
        MemberSighting space = sighting(MemberInfo.SPACE, UUID.randomUUID(), "host:1");
        MemberSighting othersWorker = sighting(MemberInfo.WORKER, ServiceIds.newId(HOST), "host:2");
        MemberSighting ownWorker = sighting(MemberInfo.WORKER, ServiceIds.newId(LENDER), "lent:1");
        table.merge(new GossipServer.Message(HOST, List.of(space, othersWorker)), 0);

        List<MemberSighting> claims = List.of(
                ownWorker,
                sighting(MemberInfo.SPACE, ServiceIds.newId(LENDER), "lent:2"),
                sighting(MemberInfo.SPACE, space.member().info().id(), "lent:3"),
                sighting(MemberInfo.WORKER, space.member().info().id(), "lent:4"),
                sighting(MemberInfo.WORKER, othersWorker.member().info().id(), "lent:5"));
        table.merge(new GossipServer.Message(LENDER, claims), 1);

        assertThat(table.sightings(1))
                .extracting(MemberSighting::member)
                .containsExactlyInAnyOrder(space.member(), othersWorker.member(), ownWorker.member());
    }

    @Test
    void merge_manyMessagesFromALender_cannotFillTheTable() {
        var table = new MembershipTable();
        for (int i = 0; i < 2 * LenderRules.MAX_WORKERS; i++) {
            MemberSighting another = sighting(MemberInfo.WORKER, ServiceIds.newId(LENDER), "lent:" + i);
            table.merge(new GossipServer.Message(LENDER, List.of(another)), 0);
        }

        assertThat(table.sightings(0)).hasSize(LenderRules.MAX_WORKERS);
    }

    @Test
    void listed_byATracker_replacesHearsayButNotWhoCameByItself() {
        var known = new MembershipTable();
        known.merge(
                List.of(
                        new MemberSighting(worker, 0, true),
                        new MemberSighting(member("heard of", Map.of()), 5, false)),
                0);
        known.replaceListed(List.of(), 1);

        assertThat(known.sightings(2)).extracting(MemberSighting::member).containsExactly(worker);
    }

    @Test
    void told_tooMany_keepsABoundedNumber() {
        var known = new MembershipTable();
        known.merge(
                Stream.generate(() -> new MemberSighting(member("w", Map.of()), 0, false))
                        .limit(2L * MemberSighting.MAX_MEMBERS)
                        .toList(),
                0);

        assertThat(known.sightings(0)).hasSize(MemberSighting.MAX_MEMBERS);
    }

    @Test
    void sightings_writtenAndRead_areTheSameButForOneThatIsTooLong() throws IOException {
        var usual = new MemberSighting(member("größe &=", Map.of("a b", "c&d")), 7, true);
        var bytes = new ByteArrayOutputStream();
        MemberSighting.write(
                List.of(new MemberSighting(member("w", Map.of("a", "x".repeat(70_000))), 0, false), usual),
                new DataOutputStream(bytes));

        assertThat(MemberSighting.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))))
                .containsExactly(usual);
    }

    @Test
    void read_withoutAnEnd_isRefused() {
        var ones = new InputStream() {
            @Override
            public int read() {
                return 1;
            }

            @Override
            public int read(byte[] bytes, int from, int count) {
                Arrays.fill(bytes, from, from + count, (byte) 1);
                return count;
            }
        };

        assertThatThrownBy(() -> MemberSighting.read(new DataInputStream(ones)))
                .hasMessage("the gossip message exceeds a size limit or contains a negative age");
    }
}
