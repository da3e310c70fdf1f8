package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The core of the discrete-event simulation: the simulated clock, the event queue and the random number generator. Time
 * advances only between events, and events with the same time run in the order in which they were scheduled.
 */
final class SimulationKernel {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;

    private final Random random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));
    private final CooperativeScheduler scheduler = new CooperativeScheduler(this::step);
    private final List<Invariant> invariants = new ArrayList<>();
    private BooleanSupplier goal = () -> true;
    private @Nullable Throwable failure;
    private long nowNanos;
    private long lastOrder;

    private record Invariant(Runnable check, BooleanSupplier isOver) {}

    /** A scheduled task, which runs unless it is cancelled. */
    static final class Event {
        private final long atNanos;
        private final long order;
        private final Runnable task;
        private boolean cancelled;

        private Event(long atNanos, long order, Runnable task) {
            this.atNanos = atNanos;
            this.order = order;
            this.task = task;
        }

        private long atNanos() {
            return atNanos;
        }

        private long order() {
            return order;
        }

        /** Cancels the event. */
        void cancel() {
            cancelled = true;
        }
    }

    SimulationKernel(long seed) {
        random = new Random(seed * 0x9e3779b97f4a7c15L + 0x632be59bd9b4e019L);
    }

    long nowNanos() {
        return nowNanos;
    }

    long nowMillis() {
        return nowNanos / NANOS_PER_MILLI;
    }

    /** Returns the number of events scheduled so far, including those that have not run yet. */
    long events() {
        return lastOrder;
    }

    /** Returns the scheduler of the simulated threads. */
    CooperativeScheduler scheduler() {
        return scheduler;
    }

    /** Schedules a task after a delay in microseconds. */
    Event inMicros(long micros, Runnable task) {
        return atNanos(nowNanos + micros * NANOS_PER_MICRO, task);
    }

    /** Schedules a task after a delay in milliseconds. */
    Event inMillis(long millis, Runnable task) {
        return inMicros(Math.min(millis, Long.MAX_VALUE / (4 * NANOS_PER_MILLI)) * 1000, task);
    }

    /** Schedules a task after a delay in nanoseconds. */
    Event inNanos(long nanos, Runnable task) {
        return atNanos(nowNanos + Math.min(nanos, Long.MAX_VALUE / 4), task);
    }

    Event atNanos(long nanos, Runnable task) {
        var event = new Event(Math.max(nanos, nowNanos), ++lastOrder, task);
        events.add(event);
        return event;
    }

    /**
     * Runs events until a condition holds. The condition is evaluated before each event.
     *
     * @throws IllegalStateException if an event fails, no event is left, or a thread blocks outside the simulation
     */
    void runUntil(BooleanSupplier reached) {
        goal = reached;
        scheduler.run();
        Throwable problem = failure;
        if (problem instanceof RuntimeException known) {
            throw known;
        } else if (problem != null) {
            throw new IllegalStateException(problem);
        }
    }

    /** Runs a check after each event until a condition holds. The simulation fails if the check throws. */
    void checkAfterEachEvent(Runnable check, BooleanSupplier isOver) {
        invariants.add(new Invariant(check, isOver));
    }

    /** Stops the simulation with the given failure. */
    void fail(Throwable problem) {
        failure = problem;
    }

    /** Runs the next event, or resumes the main thread if the simulation has finished or failed. */
    private void step() {
        try {
            if (failure != null || goal.getAsBoolean()) {
                scheduler.resumeMain();
                return;
            }
            invariants.removeIf(invariant -> invariant.isOver().getAsBoolean());
            invariants.forEach(invariant -> invariant.check().run()); // the threads of the previous event have parked
            Event next = events.poll();
            while (next != null && next.cancelled) {
                next = events.poll();
            }
            if (next == null) {
                throw new IllegalStateException(
                        "the simulation is stuck: it has not finished, but no event is scheduled");
            }
            nowNanos = next.atNanos;
            next.task.run();
        } catch (Throwable e) { // Events can run on any thread; the main thread rethrows the failure.
            fail(e);
        }
    }

    // Random numbers

    /** Returns a random number from 0 (inclusive) to {@code bound} (exclusive). */
    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a random number between the given bounds, both inclusive. */
    long between(long from, long to) {
        return from + (long) (random.nextDouble() * (to - from + 1));
    }

    /** Returns {@code true} with the given probability in percent. */
    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    /**
     * Returns an exponentially distributed delay in microseconds with the given mean. In 5% of calls, the mean is 20
     * times as large.
     */
    long around(long micros) {
        long stretched = percent(5) ? micros * 20 : micros;
        return 1 + (long) (-Math.log(1 - random.nextDouble()) * stretched);
    }

    /**
     * Returns a random number from 1 to {@code most} with a probability of {@code percent} percent, and 0 otherwise.
     * Used to enable a kind of operation for only some seeds.
     */
    int randomShare(int percent, int most) {
        return percent(percent) ? 1 + below(most) : 0;
    }

    long bits() {
        return random.nextLong();
    }
}
