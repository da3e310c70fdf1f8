package org.gridspace.webui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.junit.jupiter.api.Test;

class MemberCacheTest {
    @Test
    void members_whileTheTrackerIsSilent_areThoseOfItsLastAnswer() {
        var tracker = new MemberInfo(MemberInfo.TRACKER, "tracker", UUID.randomUUID(), "elm:4160", Map.of());
        List<FoundMember> listed = List.of(new FoundMember(tracker, Instant.EPOCH));
        var queries = new AtomicInteger();
        var silence = new CompletableFuture<List<FoundMember>>();
        var cache = new MemberCache(() -> queries.incrementAndGet() == 1 ? listed : silence.join());

        await().until(() -> cache.members().equals(listed) && queries.get() == 2);
        silence.complete(List.of());

        await().until(() -> !cache.isCurrent());
        assertThat(cache.members()).isEqualTo(listed);
    }
}
