package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.junit.jupiter.api.Test;

class NameConflictResolverTest {
    private static final UUID OWN = UUID.fromString("1a2b3c4d-0000-0000-0000-000000000000");
    private static final String ASIDE = "render~1a2b3c4d";

    private final NameConflictResolver watch = new NameConflictResolver(OWN, "render", space -> true);

    private static FoundMember space(UUID id, String name, String durability, int since) {
        var info = new MemberInfo(MemberInfo.SPACE, name, id, "127.0.0.1:1", Map.of("durability", durability));
        return new FoundMember(info, Instant.ofEpochSecond(since));
    }

    private static FoundMember other(String durability, int since) {
        return space(UUID.randomUUID(), "render", durability, since);
    }

    private static FoundMember own(String durability) {
        return space(OWN, "render", durability, 10);
    }

    @Test
    void look_anotherWasThereFirst_stepsAsideUntilThatIsGone() {
        assertThat(watch.check(List.of(own("memory"), other("memory", 9)))).isTrue();
        assertThat(watch.name()).isEqualTo(ASIDE);
        assertThat(watch.check(List.of(own("memory")))).isTrue();
        assertThat(watch.name()).isEqualTo("render");
    }

    @Test
    void look_keptOnDisk_keepsTheNameBeforeOneInMemory() {
        assertThat(watch.check(List.of(own("fsync"), other("memory", 9)))).isFalse();
        assertThat(watch.name()).isEqualTo("render");
    }

    @Test
    void look_anEarlierOneIsStillStarting_keepsTheName() {
        var starting = new MemberInfo(
                MemberInfo.SPACE,
                "render",
                UUID.randomUUID(),
                "127.0.0.1:2",
                Map.of(StartupNameCheck.STARTING, "true"));

        assertThat(watch.check(List.of(own("memory"), new FoundMember(starting, Instant.EPOCH))))
                .isFalse();
        assertThat(watch.name()).isEqualTo("render");
    }

    @Test
    void look_theOtherDoesNotStepAside_doesSoItself() {
        List<FoundMember> both = List.of(own("memory"), other("memory", 11));
        for (int i = 0; i < 3; i++) {
            assertThat(watch.check(both)).isFalse();
        }
        assertThat(watch.check(both)).isTrue();
        assertThat(watch.check(both)).isFalse();
        assertThat(watch.name()).isEqualTo(ASIDE);
    }

    @Test
    void look_theOtherIsDead_keepsTheName() {
        var alone = new NameConflictResolver(OWN, "render", space -> false);
        assertThat(alone.check(List.of(own("memory"), other("fsync", 1)))).isFalse();
    }
}
