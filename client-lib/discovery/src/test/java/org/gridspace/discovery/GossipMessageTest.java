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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class GossipMessageTest {
    private final MemberSighting usual = new MemberSighting(member("größe &=", Map.of("a b", "c&d")), 7, true);

    private static FoundMember member(String name, Map<String, String> attributes) {
        return new FoundMember(
                new MemberInfo(MemberInfo.WORKER, name, UUID.randomUUID(), "here:1", attributes), Instant.EPOCH);
    }

    private static DataInputStream written(GossipMessage message) throws IOException {
        var bytes = new ByteArrayOutputStream();
        message.write(new DataOutputStream(bytes));
        return new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    }

    @Test
    void message_writtenAndRead_isTheSameButForASightingThatIsTooLong() throws IOException {
        var tooLong = new MemberSighting(member("w", Map.of("a", "x".repeat(70_000))), 0, false);

        for (MemberQuery query : Arrays.asList(null, MemberQuery.ALL, MemberQuery.SPACES.named("a&b"))) {
            assertThat(GossipMessage.read(null, written(new GossipMessage(null, List.of(tooLong, usual), 900, query))))
                    .isEqualTo(new GossipMessage(null, List.of(usual), 900, query));
        }
    }

    @Test
    void write_tooManyMembers_countsTheSummaryTowardTheLimit() throws IOException {
        List<MemberSighting> many = Collections.nCopies(MemberSighting.MAX_MEMBERS, usual);
        DataInputStream in = written(new GossipMessage(null, many, many.size(), MemberQuery.SPACES));

        List<FoundMember> members = new ArrayList<>();
        int records = 0;
        for (; in.readBoolean(); records++) {
            in.readInt();
            in.readBoolean();
            Map<String, String> texts = new HashMap<>();
            for (String field : List.of("kind", "name", "id", "address", "since", "attributes")) {
                texts.put(field, in.readUTF());
            }
            FoundMember.of(texts).ifPresent(members::add);
        }

        assertThat(records).isEqualTo(MemberSighting.MAX_MEMBERS);
        assertThat(members).hasSize(records - 1).containsOnly(usual.member());
        assertThat(in.available()).isZero();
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

        assertThatThrownBy(() -> GossipMessage.read(null, new DataInputStream(ones)))
                .hasMessage("the gossip message exceeds a size limit or contains a negative age");
    }
}
