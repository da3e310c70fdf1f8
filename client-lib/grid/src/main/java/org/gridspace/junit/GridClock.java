package org.gridspace.junit;

import java.io.Serializable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.annotation.PublicApi;
import org.gridspace.grid.state.TestControl;

/**
 * The clock by which the entries of a {@link GridTest} expire and become due. It starts at the system's time in UTC, keeps
 * running, and can be advanced. A handler or task that has captured the clock sees every advance. Once the test has ended,
 * telling or advancing the time throws {@code IllegalStateException}. Thread-safe.
 */
@PublicApi
public final class GridClock extends Clock implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int MAX_YEARS = 10_000;
    private static final Duration MAX_OFFSET = Duration.ofDays(366L * MAX_YEARS);
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(30);
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Static, because a task gets a copy of the clock that it has captured. */
    private static final Map<Long, State> RUNNING = new ConcurrentHashMap<>();

    private final long number;
    private final ZoneId zone;

    private record State(TestControl grid, AtomicLong offsetMillis) {}

    private GridClock(long number, ZoneId zone) {
        this.number = number;
        this.zone = zone;
    }

    /** Starts the clock of a grid. The caller must {@link #stop} it. */
    static GridClock start(TestControl grid) {
        var clock = new GridClock(NUMBERS.incrementAndGet(), ZoneOffset.UTC);
        RUNNING.put(clock.number, new State(grid, new AtomicLong()));
        return clock;
    }

    void stop() {
        RUNNING.remove(number);
    }

    /**
     * Moves the clock forward in one step. When this method returns, the entries whose leases have ended are gone, and
     * those whose delay or backoff has ended are available. {@link #awaitIdle()} waits for their handlers.
     *
     * <p>Everything else follows real time: sessions, claims, locks, jobs, transactions, event registrations and timeouts.
     *
     * @param duration the time to skip, which is rounded up to milliseconds
     * @throws IllegalArgumentException if the duration is negative, or the clock would be more than about 10,000 years ahead
     */
    public void advance(Duration duration) {
        State state = state();
        synchronized (state) {
            if (duration.isNegative()) {
                throw new IllegalArgumentException("cannot advance the clock by a negative duration: " + duration);
            } else if (duration.compareTo(MAX_OFFSET.minusMillis(state.offsetMillis.get())) > 0) {
                throw new IllegalArgumentException("cannot advance the clock by " + duration + "; it can be at most "
                        + MAX_YEARS + " years ahead");
            }
            long millis = duration.plusNanos(999_999).toMillis();
            state.offsetMillis.addAndGet(millis); // first, so that the handlers of released entries see the new time
            state.grid.ageEntries(millis);
        }
    }

    /** Like {@link #awaitIdle(Duration)}, for at most 30 seconds. */
    public void awaitIdle() throws InterruptedException {
        awaitIdle(IDLE_LIMIT);
    }

    /**
     * Waits until the test's consumers and schedules have done all that they can at the current time, including the work that they
     * give each other. The entries that are left are delayed, wait for a retry, are dead or held back, or match no consumer.
     * The committed calls of a Spring application's outbox are awaited too. Tasks and plain takes are not.
     *
     * @throws IllegalStateException if the consumers are still busy after the timeout, in real time
     */
    public void awaitIdle(Duration timeout) throws InterruptedException {
        state().grid.awaitIdle(TimeUnit.MILLISECONDS.convert(timeout));
    }

    @Override
    public Instant instant() {
        return Instant.now().plusMillis(state().offsetMillis.get());
    }

    @Override
    public ZoneId getZone() {
        return zone;
    }

    /** Returns a view of this clock in another time zone. */
    @Override
    public GridClock withZone(ZoneId other) {
        return new GridClock(number, Objects.requireNonNull(other, "the time zone must not be null"));
    }

    private State state() {
        State state = RUNNING.get(number);
        if (state == null) {
            throw new IllegalStateException("a GridClock works only during its test, and in the JVM of that test");
        }
        return state;
    }
}
