package org.gridspace.client;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.entry.PackedEntry;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives a test a space in this process whose consumers follow the test's clock, and meet the faults that it chooses. */
abstract class ConsumerRig {
    static final Query<Work> WORK = Query.of(Work.class);
    static final Query<Done> DONE = Query.of(Done.class);
    static final Duration LONG = Duration.ofMinutes(1);

    /** The number of commits that the space has refused. */
    final AtomicInteger refusals = new AtomicInteger();

    /** The number of requests for claims that the space has received. */
    final AtomicInteger claimRequests = new AtomicInteger();

    /** Whether the space refuses all commits, as when it is full. */
    volatile boolean isFull;

    /** Decides which claims are lost before or after their handler. */
    volatile Random faults;

    TypedSpace space;

    private final UUID id = UUID.randomUUID();
    private final List<RememberedLog.Entry> log = RememberedLog.nothing();
    private final AtomicLong advancedNanos = new AtomicLong();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private SpaceServer server;

    private final TestHooks hooks = new TestHooks(id) {
        @Override
        public long nanoTime() {
            return System.nanoTime() + advancedNanos.get();
        }

        @Override
        public boolean losesClaim(Point point, long entryId, PackedEntry content, Object entry) {
            return faults != null && faults.nextInt(10) == 0;
        }

        @Override
        public void onConsumer(RunningConsumer consumer) {
            opened.add(consumer.stop()::run);
        }
    };

    record Work(int number) {}

    record Done(int number) {}

    @BeforeEach
    void open() throws Exception {
        hooks.install();
        startSpace(0);
        space = connect(server.address());
    }

    @AfterEach
    void closeAll() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
        server.close();
        hooks.uninstall();
    }

    int level() {
        return FeatureLevel.NEWEST;
    }

    /** Stops the space, and returns its port. */
    final int stopSpace() {
        int port = server.address().port();
        server.close();
        return port;
    }

    /** Replaces the space by an empty one, which has the present {@link #level}. */
    final void replaceSpace() throws Exception {
        space.standard().client().close();
        server.close();
        log.clear();
        startSpace(0);
        space = connect(server.address());
    }

    /** Starts the space with all that it had. */
    final void startSpace(int port) throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", port, id, ConnectionLimits.standard()),
                (replica, thread, at) -> new RememberedLog(log, replica, 0, level()) {
                    @Override
                    public void submit(Command command, long nowMillis, Receiver receiver) {
                        if (command instanceof Command.OfSession of && of.request() instanceof ClaimRequest.Claim) {
                            claimRequests.incrementAndGet();
                        }
                        if (isFull
                                && command instanceof Command.OfSession of
                                && of.request() instanceof Request.Commit) {
                            refusals.incrementAndGet();
                            receiver.applied(new CommandOutcome.Refused(Refusal.LIMIT, "the space is full"), nowMillis);
                        } else {
                            super.submit(command, nowMillis, receiver);
                        }
                    }
                },
                LeadershipListener.NONE);
    }

    /** Returns a connection that the test can cut. Each has a session of its own, as another program would. */
    final CuttingProxy newLink(long seed, long meanBytes) throws IOException {
        var link = new CuttingProxy(server.address(), seed, meanBytes);
        opened.add(link);
        return link;
    }

    final TypedSpace connect(SpaceAddress address) throws IOException {
        var proxy = new RemoteSpace(address, null, Identity.ANONYMOUS);
        opened.add(proxy.client()::close);
        return proxy.typed();
    }

    final TypedSpace otherProgram() throws IOException {
        return connect(newLink(0, 0).address());
    }

    /** Moves the clock of the consumers, but not that of the space. */
    final void advance(Duration time) {
        advancedNanos.addAndGet(time.toNanos());
    }

    /** Claims entries in a program that then crashes, and waits until they have returned. */
    final void crashWith(Query<Work> query, int count, Retry retry) throws Exception {
        SpaceClient client =
                SpaceClient.connect(server.address(), new ClientConfig(1_000, 100, 5_000, 5), Identity.ANONYMOUS);
        long before = space.contents(query).count();
        new ClaimCall<>(client.opened(), null, query, retry, 0, count, 0)
                .start()
                .future()
                .get()
                .orElseThrow();
        client.leave();
        await().until(() -> space.contents(query).count() == before);
    }

    final void write(int from, int to) {
        space.writeAll(IntStream.range(from, to).mapToObj(Work::new).toList(), TypedSpace.FOREVER);
    }

    final void awaitDone(int count) {
        await().until(() -> space.contents(DONE).count() >= count);
    }

    /** Returns the attempt that the oldest available entry would get. */
    final int nextAttempt() throws InterruptedException {
        Claim<Work> claim = space.claim(WORK, Retry.DEFAULT, LONG).orElseThrow();
        claim.release();
        return claim.attempt();
    }

    static Retry atOnce(int attempts) {
        return Retry.attempts(attempts).backoff(Duration.ZERO, Duration.ZERO);
    }

    static List<Done> solve(Work work) {
        return List.of(new Done(work.number()));
    }
}
