package org.gridspace.server.demand;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gridspace.common.TokenBucket;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.engine.SpaceEngine;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to count a space's tasks, for as long as one replica is the leader. It counts at once when a job opens
 * or the queues have doubled, four times per second while job entries change, and never otherwise. Confined to the
 * space's thread.
 */
public final class DemandMonitor {
    static final long PERIOD_MILLIS = 250;

    /** Lets the requests that have arrived together be applied first. */
    private static final long URGENT_MILLIS = 1;

    /** The number of counts after the last change, which is enough for any fall in demand to be published. */
    private static final long FINAL_COUNTS = (DemandSmoother.HOLD_MILLIS + 1_000) / PERIOD_MILLIS;

    private final JobEntryCounter counter;
    private final BiConsumer<Long, Runnable> timer;
    private final LongSupplier clock;
    private final Subscriber subscriber;
    private final TokenBucket urgentCounts;
    private final DemandEstimator estimator; // confined to the subscriber's executor, as is the next field
    private final DemandSmoother smoother;

    private long countedVersion;
    private int countedJobs;
    private int countedQueued;
    private long remainingCounts;
    private boolean isScheduled;
    private boolean isUrgent;
    private volatile boolean isClosed;

    /**
     * The receiver of a space's demand.
     *
     * @param credentials verify the signatures of jobs; null in a grid without credentials
     * @param executor runs its tasks one at a time and in order, on another thread than the space's
     * @param listener is called through the executor, first with the current demand and then with each change
     */
    public record Subscriber(
            @Nullable MemberCredentials credentials, Executor executor, Consumer<SpaceDemand> listener) {}

    /**
     * Starts monitoring, and reports the current demand.
     *
     * @param timer runs a task on the space's thread after a number of milliseconds
     * @param clock supplies a time in milliseconds that advances at least as fast as the timer's
     */
    public DemandMonitor(
            SpaceEngine engine, BiConsumer<Long, Runnable> timer, LongSupplier clock, Subscriber subscriber) {
        this.counter = new JobEntryCounter(engine);
        this.timer = timer;
        this.clock = clock;
        this.subscriber = subscriber;
        this.estimator = new DemandEstimator(subscriber.credentials);
        this.smoother = new DemandSmoother(clock.getAsLong());
        this.urgentCounts = DemandSmoother.changeLimit(clock.getAsLong());
        count();
    }

    /** Must be called after each command that the engine has applied. */
    public void onApplied() {
        if (isUrgent) {
            return;
        }
        if (counter.jobCount() > countedJobs || counter.queuedCount() > 2 * countedQueued) {
            countedJobs = Integer.MAX_VALUE; // the clock is read once per count at most
            countedQueued = Integer.MAX_VALUE / 2;
            if (urgentCounts.tryTake(1, TimeUnit.MILLISECONDS.toNanos(clock.getAsLong()))) {
                isUrgent = true;
                timer.accept(URGENT_MILLIS, this::countUrgently);
            } else {
                schedule();
            }
        } else if (!isScheduled && counter.version() != countedVersion) {
            schedule();
        }
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            timer.accept(PERIOD_MILLIS, this::countRoutinely);
        }
    }

    private void countUrgently() {
        isUrgent = false;
        count();
    }

    private void countRoutinely() {
        isScheduled = false;
        remainingCounts--;
        count();
    }

    private void count() {
        if (isClosed) {
            return;
        }
        long version = counter.version();
        remainingCounts = version == countedVersion ? remainingCounts : FINAL_COUNTS;
        countedVersion = version;
        countedJobs = counter.jobCount();
        countedQueued = counter.queuedCount();
        if (remainingCounts > 0) {
            schedule();
        }
        JobCensus census = counter.census();
        long nowMillis = clock.getAsLong();
        subscriber.executor.execute(() -> publish(census, nowMillis));
    }

    private void publish(JobCensus census, long nowMillis) {
        if (!isClosed) {
            boolean holdsJobs = census.hasStatus() || !census.jobs().isEmpty();
            smoother.next(estimator.estimate(census), holdsJobs, nowMillis).ifPresent(subscriber.listener);
        }
    }

    /** Stops monitoring. */
    public void close() {
        isClosed = true;
    }
}
