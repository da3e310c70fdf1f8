package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.Test;

class QueryForwardingTest {
    private static final List<FoundMember> SOME = List.of(
            new FoundMember(new MemberInfo(MemberInfo.WORKER, "w", new UUID(1, 1), "here:1", Map.of()), Instant.EPOCH));

    private final QueryForwarding forwarding = new QueryForwarding();
    private final List<String> asked = new ArrayList<>();

    private void replied(String host) {
        forwarding.replied(
                new GossipEndpoint(new HostPort(host, 1), ""), new GossipMessage(null, List.of(), 500, null), 500);
    }

    private boolean forward(long nowMillis) {
        return forwarding.forward(MemberQuery.WORKERS, SOME, nowMillis, other -> {
            asked.add(other.place().host());
            return other.place().host().equals("alive");
        });
    }

    @Test
    void forward_afterAReply_asksAgainAfterHalfAMinute() {
        replied("alive");
        assertThat(List.of(forward(0), forward(29_000), forward(30_000))).containsOnly(true);
        assertThat(asked).hasSize(2);
    }

    @Test
    void forward_toADeadMember_isUnansweredUntilAnotherReplies() {
        replied("dead");
        assertThat(List.of(forward(0), forward(1_000))).containsOnly(false);
        replied("alive");
        assertThat(forward(4_000)).isTrue();
        assertThat(asked).containsExactly("dead", "alive");
    }
}
