package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.session.Session;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs features just below and well above the fixed limits of the data path, over a real connection. */
class FixedLimitsTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Query<Item> ITEMS = Query.of(Item.class);

    private final AtomicInteger renewals = new AtomicInteger();
    private volatile long millisPerBatch;
    private SpaceServer server;
    private TypedSpace space;
    private SpaceClient client;

    record Item(int number, byte[] body) {}

    public static final class Marker implements Entry {
        private static final long serialVersionUID = 1L;
        public Integer number;
        public String group;
        public byte[] body;
    }

    /** Requests nothing until the test does. */
    private static final class IdleSubscriber implements Flow.Subscriber<Item> {
        final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
        final CompletableFuture<Throwable> failure = new CompletableFuture<>();
        final AtomicInteger received = new AtomicInteger();

        @Override
        public void onSubscribe(Flow.Subscription started) {
            subscription.complete(started);
        }

        @Override
        public void onNext(Item item) {
            received.incrementAndGet();
        }

        @Override
        public void onError(Throwable problem) {
            failure.complete(problem);
        }

        @Override
        public void onComplete() {}
    }

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("limits", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()),
                (replica, thread, at) -> new RememberedLog(RememberedLog.nothing(), replica, 0, FeatureLevel.NEWEST) {
                    private long aheadMillis;

                    @Override
                    public void submit(Command command, long nowMillis, Receiver receiver) {
                        if (command instanceof Command.OfSession asked) {
                            aheadMillis += asked.request() instanceof Request.WriteBatch ? millisPerBatch : 0;
                            renewals.addAndGet(asked.request() instanceof Request.RenewLease ? 1 : 0);
                        }
                        super.submit(command, nowMillis + aheadMillis, receiver);
                    }
                },
                LeadershipListener.NONE);
        space = new RemoteSpace(server.address()).typed();
        client = space.standard().client();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private void write(int count, int bytes) {
        var body = new byte[bytes];
        space.writeAll(
                IntStream.range(0, count).mapToObj(i -> new Item(i, body)).toList(), LONG);
    }

    /** A reply holds 12 MiB, a request 15 MiB, and each of them 65,536 entries. */
    @ParameterizedTest
    @CsvSource({"12, 1000000", "15, 1000000", "40, 1000000", "65535, 0", "140000, 0"})
    void batch_ofAnySize_isWrittenListedAndTakenInOrder(int count, int bytes) throws Exception {
        List<Integer> all = IntStream.range(0, count).boxed().toList();
        write(count, bytes);

        try (Stream<Item> listed = space.contents(ITEMS)) {
            assertThat(listed.map(Item::number).toList()).isEqualTo(all);
        }
        List<Integer> taken = new ArrayList<>();
        List<Item> batch;
        do {
            batch = space.takeAll(ITEMS, Long.MAX_VALUE, Duration.ZERO);
            batch.forEach(item -> taken.add(item.number()));
        } while (!batch.isEmpty());
        assertThat(taken).isEqualTo(all);
    }

    @Test
    void batch_whosePartsTakeMinutes_isWritten() {
        millisPerBatch = 5_000;
        write(30, 1_000_000);

        assertThat(space.count(ITEMS).total()).isEqualTo(30);
    }

    @Test
    void entry_aboveEightMebibytes_isRefusedWithTheLimit() {
        write(1, (8 << 20) - 100);

        assertThatThrownBy(() -> write(1, 9 << 20)).hasMessageContaining("8");
        assertThat(space.count(ITEMS).total()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {9_999, 25_000})
    void events_beforeTheReplyToTheirRegistration_endWithTheLastOne(int count) throws Exception {
        long registration = space.standard()
                .notify(null, null, event -> {}, LONG.toMillis(), null)
                .getID();
        Session session = client.opened();
        session.events().cancelled(registration);
        session.events().registering();
        write(count, 0);
        space.count(ITEMS);

        var last = new AtomicLong();
        session.subscribe(
                registration,
                Long.MAX_VALUE,
                (id, number, visibility, entry) -> last.set(number),
                getClass().getClassLoader());

        await().atMost(PATIENCE).until(() -> last.get() == count);
    }

    @Test
    void publisher_withABufferThatIsNotFull_deliversEveryEntryOnRequest() {
        var subscriber = new IdleSubscriber();
        space.publisher(ITEMS).subscribe(subscriber);
        write(8_191, 0);

        subscriber.subscription.join().request(Long.MAX_VALUE);

        await().atMost(PATIENCE).until(() -> subscriber.received.get() == 8_191);
        assertThat(subscriber.failure).isNotDone();
    }

    @Test
    void publisher_beyondItsBuffer_failsWithTheRemedy() {
        var subscriber = new IdleSubscriber();
        space.publisher(ITEMS).subscribe(subscriber);
        write(20_000, 0);

        assertThat(subscriber.failure).succeedsWithin(PATIENCE).asString().contains("missed", "request more");
    }

    @ParameterizedTest
    @ValueSource(ints = {127, 300})
    void listeners_thatBlockMoreThreadsThanThereAre_allGetTheirEvent(int count) {
        var release = new CompletableFuture<Void>();
        var started = new AtomicInteger();
        for (int i = 0; i < count; i++) {
            space.watch(ITEMS, item -> {
                started.incrementAndGet();
                release.join();
            });
        }
        try {
            write(1, 0);
            await().atMost(PATIENCE).until(() -> started.get() >= 100);
        } finally {
            release.complete(null);
        }
        await().atMost(PATIENCE).until(() -> started.get() == count);
    }

    @Test
    void renewAll_ofVeryManyEntries_renewsEach() {
        space.writeAll(Collections.nCopies(12_000, new Marker()), LONG);

        Renewals.renewAll(client, new Marker(), LONG.toMillis());

        await().atMost(PATIENCE).until(() -> renewals.get() == 12_000);
    }

    @Test
    void renewOrRemove_ofSeveralPages_decidesOnEachWithoutFetchingItsBody() {
        for (int number = 0; number < 900; number++) {
            var marker = new Marker();
            marker.number = number;
            marker.group = number < 600 ? "own" : "other";
            marker.body = new byte[10_000];
            space.write(marker, LONG);
        }

        Renewals.<Marker>renewOrRemove(
                client,
                Marker.class,
                "group",
                "own",
                LONG.toMillis(),
                each -> each.body == null && each.number % 2 == 0);

        await().atMost(PATIENCE)
                .until(() -> renewals.get() == 300
                        && space.contents(Query.of(Marker.class)).count() == 600);
    }
}
