package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.MemberInfo;
import org.junit.jupiter.api.Test;

class ParentProtocolTest {
    @Test
    void member_withEmptyAndMultilineAttributes_survivesAsOneLine() {
        var worker = new MemberInfo(
                MemberInfo.WORKER, "worker-1", new UUID(1, 2), "[::1]:1", Map.of("missing", "a b\n+ü", "owner", ""));
        String line = ParentProtocol.memberLine(worker);
        assertThat(line).hasLineCount(1);
        assertThat(ParentProtocol.member(line)).contains(worker);
    }

    @Test
    void member_otherOrTruncatedLine_isEmpty() {
        assertThat(ParentProtocol.member("WARNING something")).isEmpty();
        assertThat(ParentProtocol.member("MEMBER worker-1")).isEmpty();
    }

    @Test
    void space_withIpv6Address_survives() {
        var space = new SpaceAddress("::1", 4000, new UUID(3, 4), "my space");
        assertThat(ParentProtocol.space(ParentProtocol.spaceLine(space))).contains(space);
    }
}
