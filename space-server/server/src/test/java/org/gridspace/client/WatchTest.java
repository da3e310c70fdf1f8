package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.jini.core.event.UnknownEventException;
import org.gridspace.failure.SessionLost;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a watch reports each entry, counts it as missed, or fails. */
class WatchTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Item> ITEMS = Query.of(Item.class);

    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final List<Integer> found = new CopyOnWriteArrayList<>();
    private final AtomicLong missed = new AtomicLong();
    private SpaceServer server;
    private TypedSpace space;

    record Item(int number, String body) {}

    private class Counting implements TypedSpace.Listener<Item> {
        @Override
        public void found(Item item) {
            release.join();
            found.add(item.number());
        }

        @Override
        public void missed(long entries) {
            missed.addAndGet(entries);
        }
    }

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("watch", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        space = new RemoteSpace(server.address()).typed();
    }

    @AfterEach
    void stop() throws Exception {
        release.complete(null);
        space.standard().client().close();
        server.close();
    }

    private TypedListenerAdapter<Item> adapter(TypedSpace.Listener<Item> listener) throws Exception {
        return new TypedListenerAdapter<>(
                QuerySet.of(ITEMS), listener, space.standard().client());
    }

    @Test
    void watch_burstWhileTheListenerIsBusy_reportsEveryEntry() {
        var count = new AtomicLong();
        try (TypedSpace.Watch watch = space.watch(ITEMS, item -> {
            release.join();
            count.incrementAndGet();
        })) {
            space.writeAll(
                    IntStream.range(0, 30_000).mapToObj(i -> new Item(i, "")).toList(), LONG);
            release.complete(null);

            await().atMost(LONG).until(() -> count.get() == 30_000);
        }
    }

    @Test
    void watch_burstBeyondItsShareOfTheHeap_countsTheRestWithoutALaterEntry() {
        String body = "x".repeat(1 << 20);
        int count = (int) (Runtime.getRuntime().maxMemory() / 16 / body.length()) + 5;
        try (TypedSpace.Watch watch = space.watch(ITEMS, new Counting())) {
            for (int i = 0; i < count; i++) {
                space.write(new Item(i, body), LONG);
                space.remove(ITEMS);
            }
            release.complete(null);

            await().atMost(LONG).until(() -> found.contains(count - 1));
        }
        assertThat(missed.get()).isPositive().isEqualTo(count - found.size());
    }

    @Test
    void receive_gapBeforeTheFirstEvent_isCounted() throws Exception {
        adapter(new Counting()).receive(1, 834, true, null);

        assertThat(missed).hasValue(833);
    }

    @Test
    void receive_gapWithoutAnOverride_cancelsTheRegistrationAndFailsTheWatch() throws Exception {
        TypedListenerAdapter<Item> watch = adapter(item -> {});
        watch.receive(1, 1, true, null);

        assertThatThrownBy(() -> watch.receive(1, 5, true, null)).isInstanceOf(UnknownEventException.class);
        assertThatThrownBy(watch::close).hasMessageContainingAll("missed 3", "Listener.missed");
    }

    @Test
    void ended_withoutAnOverride_failsTheWatch() throws Exception {
        TypedListenerAdapter<Item> watch = adapter(item -> {});

        watch.ended(new IllegalStateException("gone"));

        assertThatThrownBy(watch::close).isInstanceOf(SessionLost.class).hasMessageContaining("gone");
    }
}
