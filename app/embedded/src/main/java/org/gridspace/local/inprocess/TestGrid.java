package org.gridspace.local.inprocess;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.TestHooks.RunningConsumer;
import org.gridspace.entry.PackedEntry;
import org.gridspace.grid.TestLender;
import org.gridspace.grid.state.TestControl;
import org.jspecify.annotations.Nullable;

/** The grid of one run of a {@code GridTest}: an in-process grid that has faults, and that ends its consumers. Thread-safe. */
public final class TestGrid extends ForwardingGrid implements TestControl {
    private static final System.Logger LOG = System.getLogger(TestGrid.class.getName());

    /** The time for which running handlers may finish before they are interrupted. */
    private static final long FINISH_MILLIS = 200;

    private static final long INTERRUPTED_MILLIS = 2_000;
    private static final long RELAY_MILLIS = 30_000;

    private final InProcessGrid grid;
    private final @Nullable FaultPlan plan;
    private final TestHooks hooks;
    private final Queue<RunningConsumer> consumers = new ConcurrentLinkedQueue<>();
    private final Queue<RunningConsumer> relays = new ConcurrentLinkedQueue<>();
    private final AtomicLong agedMillis = new AtomicLong();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private TestGrid(InProcessGrid grid, @Nullable FaultPlan plan) {
        super(grid);
        this.grid = grid;
        this.plan = plan;
        this.hooks = new TestHooks(grid.embeddedSpace().address().spaceId()) {
            @Override
            public long currentTimeMillis() {
                return System.currentTimeMillis() + agedMillis.get();
            }

            @Override
            public boolean losesClaim(Point point, long entryId, PackedEntry content, Object entry) {
                return plan != null && plan.losesClaim(point, entryId, content, entry);
            }

            @Override
            public void onConsumer(RunningConsumer consumer) {
                consumers.add(consumer);
            }

            @Override
            public void onRelay(RunningConsumer relay) {
                relays.add(relay);
                consumers.add(relay);
            }
        };
    }

    /** Starts a grid, which has no faults if the seed is null. */
    public static TestGrid start(@Nullable Long faultSeed) {
        FaultPlan plan = faultSeed == null ? null : new FaultPlan(faultSeed);
        var started = new TestGrid(InProcessGrid.start(plan), plan);
        started.hooks.install();
        return started;
    }

    /** Implements {@link TestLender#join}. */
    public TestLender addLender(String owner) {
        return grid.addLender(owner);
    }

    @Override
    public void ageEntries(long millis) {
        if (isClosed.get()) {
            throw new IllegalStateException("cannot advance the clock, because the test has closed its grid");
        }
        try {
            if (!relays.isEmpty()) {
                awaitIdle(relays, RELAY_MILLIS); // the time must also pass for the entries that are on their way
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (Thread.currentThread().isInterrupted()) { // or a loop that advances would outlast its timeout
            throw new IllegalStateException("cannot advance the clock, because the test has been interrupted");
        }
        agedMillis.addAndGet(millis); // first, so that the handlers of released entries see the new time
        grid.embeddedSpace().ageEntries(millis);
    }

    @Override
    public void awaitIdle(long millis) throws InterruptedException {
        awaitIdle(consumers, millis);
    }

    /** One consumer can give another work, so all must have been idle from one round to the next. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // polls, because no single event makes all consumers idle
    private static void awaitIdle(Queue<RunningConsumer> consumers, long millis) throws InterruptedException {
        long startNanos = System.nanoTime();
        for (List<@Nullable Object> before = null; ; Thread.sleep(1)) {
            List<@Nullable Object> marks = new ArrayList<>();
            List<String> busy = new ArrayList<>();
            for (RunningConsumer consumer : consumers) {
                Object mark = consumer.idleMark().get();
                marks.add(mark);
                if (mark == null) {
                    busy.add(consumer.className());
                }
            }
            if (busy.isEmpty() && marks.equals(before)) {
                return;
            } else if (!busy.isEmpty() && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) > millis) {
                throw new IllegalStateException("the consumers of " + String.join(", ", busy) + " are not idle after "
                        + millis + " ms. A handler is still running or keeps making work, or the test holds an entry");
            }
            before = marks;
        }
    }

    @Override
    public List<String> faults() {
        return plan == null ? List.of() : plan.describe();
    }

    @Override
    public boolean hasMetWork() {
        return plan != null && plan.hasMetWork();
    }

    @Override
    public boolean hasRepeatedWork() {
        return plan != null && plan.hasRepeatedWork();
    }

    /** Waits for handlers and tasks too, because they could otherwise change the static fields of the next test. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        hooks.uninstall();
        consumers.forEach(consumer -> consumer.stop().run());
        boolean wasInterrupted = Thread.interrupted(); // as after a timeout of the test
        try {
            if (!awaitConsumers(FINISH_MILLIS)) {
                consumerThreads().forEach(Thread::interrupt);
            }
            boolean haveEnded = awaitConsumers(INTERRUPTED_MILLIS);
            closeGrid();
            if (!grid.endThreads(INTERRUPTED_MILLIS) || !haveEnded) {
                LOG.log(System.Logger.Level.WARNING, "A handler or task ignores its interrupt, and outlives its test");
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
            closeGrid();
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Thread> consumerThreads() {
        return consumers.stream().flatMap(each -> each.threads().stream()).toList();
    }

    private void closeGrid() {
        try {
            grid.close();
        } finally {
            SpaceClients.forget(grid.embeddedSpace().address().spaceId());
        }
    }

    private boolean awaitConsumers(long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (Thread thread : consumerThreads()) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        }
        return consumerThreads().stream().noneMatch(Thread::isAlive);
    }
}
