package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.UUID;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Answer;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.Test;

/** Tests what the account of a queue says about a consumer that falls silent without closing its connection. */
class FrozenConsumerTest {
    private static final long LEASE_MILLIS = 1_000;

    record Work(int number) {}

    @Test
    void consumer_whoseConnectionIsClosedLongAfterItFroze_hasLeftWhenItFroze() throws Exception {
        var config = new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        try (SpaceServer server = SpaceServer.start(config);
                var proxy = new CuttingProxy(server.address(), 1, 0);
                SpaceClient observer = SpaceClient.connect(server.address());
                SpaceClient consumer = SpaceClient.connect(
                        proxy.address(), new ClientConfig(LEASE_MILLIS, 60_000, 60_000, 5), Identity.ANONYMOUS)) {
            PackedEntry work = new EntryCodec().packObject(new Work(1));
            observer.writePacked(work, Long.MAX_VALUE).get();
            consumer.takePacked(work, 0).future().get();
            proxy.fallSilent();
            long frozenMillis = observer.queries().accounts().get().nowMillis();

            Answer.Accounts later = await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> observer.queries().accounts().get(),
                            now -> now.nowMillis() > frozenMillis + 3 * LEASE_MILLIS);

            assertThat(later.classes().getFirst().consumers().getFirst().leftMillis())
                    .isBetween(1L, frozenMillis + LEASE_MILLIS);
        }
    }
}
