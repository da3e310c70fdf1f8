package org.gridspace.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void steps_withABacklog_finishBegunHandshakesThenServeTheNewestAndSkipClosedOnes() {
        try (var queue = new HandshakeQueue()) {
            var proceed = new CompletableFuture<Void>();
            Executor begun = queue.executorFor(new EmbeddedChannel());
            begun.execute(proceed::join);

            queue.executorFor(new EmbeddedChannel()).execute(() -> done.add("old"));
            begun.execute(() -> done.add("begun"));
            var abandoned = new EmbeddedChannel();
            queue.executorFor(abandoned).execute(() -> done.add("closed while waiting"));
            abandoned.close();
            queue.executorFor(abandoned).execute(() -> done.add("closed before"));
            queue.executorFor(new EmbeddedChannel()).execute(() -> done.add("new"));
            proceed.complete(null);

            await().until(() -> done.contains("old"));
            assertThat(done).containsExactly("begun", "new", "old");
        }
    }
}
