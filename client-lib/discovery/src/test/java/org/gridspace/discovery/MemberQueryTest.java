package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberQueryTest {
    private static FoundMember space(String name, Map<String, String> attributes) {
        return new FoundMember(
                new MemberInfo(MemberInfo.SPACE, name, UUID.randomUUID(), "here:1", attributes), Instant.EPOCH);
    }

    @Test
    void parse_ofTheParameters_isTheSameQuery() {
        for (MemberQuery query : List.of(
                MemberQuery.ALL,
                MemberQuery.ALL.withIds(List.of()),
                MemberQuery.SPACES_WITH_DEMAND.sample(3),
                MemberQuery.STANDALONE_SPACES.named("a=b,c").first(0),
                MemberQuery.WORKERS.with("owner", "a=b").with("relay").withIds(List.of(UUID.randomUUID())))) {
            assertThat(MemberQuery.parse(query.parameters())).isEqualTo(query);
        }
    }

    @Test
    void parse_malformedParameters_areRefused() {
        for (Map<String, String> bad : List.of(Map.of("sample", "-1"), Map.of("first", "x"), Map.of("color", "red"))) {
            assertThatIllegalArgumentException().isThrownBy(() -> MemberQuery.parse(bad));
        }
    }

    @Test
    void parameters_ofALongQuery_askForTheWholeKindWithoutALimit() {
        List<UUID> ids = IntStream.range(0, 500).mapToObj(i -> new UUID(0, i)).toList();

        assertThat(MemberQuery.parse(MemberQuery.WORKERS.withIds(ids).sample(1).parameters()))
                .isEqualTo(MemberQuery.WORKERS);
    }

    @Test
    void select_spacesWithDemand_includesThoseThatSayNothing() {
        var want = new SpaceDemand.Want(WorkerNeeds.ANY, 1, 0);
        List<FoundMember> spaces = List.of(
                space("idle", Map.of(SpaceDemand.ATTRIBUTE, SpaceDemand.NONE.text())),
                space("finished", Map.of(SpaceDemand.ATTRIBUTE, new SpaceDemand(true, List.of()).text())),
                space("old", Map.of()),
                space("busy", Map.of(SpaceDemand.ATTRIBUTE, new SpaceDemand(true, List.of(want)).text())));

        assertThat(MemberQuery.SPACES_WITH_DEMAND.select(spaces))
                .extracting(space -> space.info().name())
                .containsExactly("busy", "old");
    }

    @Test
    void select_withALimit_appliesItAfterTheConditions() {
        List<FoundMember> spaces = IntStream.range(100, 200)
                .mapToObj(i -> space("s" + i, i % 10 == 0 ? Map.of("relay", "here:2") : Map.of()))
                .toList();
        MemberQuery relays = MemberQuery.SPACES.with("relay");

        assertThat(relays.sample(5).select(spaces)).hasSize(5).allMatch(space -> relays.matches(space.info()));
        assertThat(relays.first(2).select(spaces)).containsExactly(spaces.get(0), spaces.get(10));
    }
}
