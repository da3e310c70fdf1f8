package org.gridspace.verify.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Time, chance, and what is going to happen. Time passes only from one event to the next; events of one moment keep their order. */
final class World {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;

    private final Random random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));
    private final Turns turns = new Turns(this::step);
    private BooleanSupplier goal = () -> true;
    private @Nullable Throwable failure;
    private long nowNanos;
    private long lastOrder;

    /** Something that is going to happen unless it is called off. */
    static final class Event {
        private final long atNanos;
        private final long order;
        private final Runnable task;
        private boolean off;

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

        /** It doesn't happen. */
        void callOff() {
            off = true;
        }
    }

    World(long seed) {
        random = new Random(seed * 0x9e3779b97f4a7c15L + 0x632be59bd9b4e019L);
    }

    long nowNanos() {
        return nowNanos;
    }

    long nowMillis() {
        return nowNanos / NANOS_PER_MILLI;
    }

    /** How many events there have been, or will be. */
    long events() {
        return lastOrder;
    }

    /** Whose turn it is to run. */
    Turns turns() {
        return turns;
    }

    /** Lets something happen after so many microseconds. */
    Event inMicros(long micros, Runnable task) {
        return atNanos(nowNanos + micros * NANOS_PER_MICRO, task);
    }

    /** Lets something happen after so many milliseconds. */
    Event inMillis(long millis, Runnable task) {
        return inMicros(Math.min(millis, Long.MAX_VALUE / (4 * NANOS_PER_MILLI)) * 1000, task);
    }

    /** Lets something happen after so many nanoseconds. */
    Event inNanos(long nanos, Runnable task) {
        return atNanos(nowNanos + Math.min(nanos, Long.MAX_VALUE / 4), task);
    }

    Event atNanos(long nanos, Runnable task) {
        var event = new Event(Math.max(nanos, nowNanos), ++lastOrder, task);
        events.add(event);
        return event;
    }

    /**
     * Lets things happen until a goal is reached, which is looked at before each of them.
     *
     * @throws IllegalStateException if something fails, nothing happens any more, or a thread waits for something else than the simulation
     */
    void liveUntil(BooleanSupplier reached) {
        goal = reached;
        turns.live();
        Throwable problem = failure;
        if (problem instanceof RuntimeException known) {
            throw known;
        } else if (problem != null) {
            throw new IllegalStateException(problem);
        }
    }

    /** It can't go on like this. */
    void fail(Throwable problem) {
        failure = problem;
    }

    /** Lets the next thing happen, or the main thread go on. */
    private void step() {
        try {
            if (failure != null || goal.getAsBoolean()) {
                turns.resumeMain();
                return;
            }
            Event next = events.poll();
            while (next != null && next.off) {
                next = events.poll();
            }
            if (next == null) {
                throw new IllegalStateException("nothing happens any more");
            }
            nowNanos = next.atNanos;
            next.task.run();
        } catch (Throwable e) { // a thread's boundary: the main one throws it
            fail(e);
        }
    }

    // chance

    /** A number from 0, below {@code bound}. */
    int below(int bound) {
        return random.nextInt(bound);
    }

    /** A number between these, both included. */
    long between(long from, long to) {
        return from + (long) (random.nextDouble() * (to - from + 1));
    }

    /** True so many times in a hundred. */
    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    /** Mostly short, sometimes many times as long: a time in microseconds around this one. */
    long around(long micros) {
        long stretched = percent(5) ? micros * 20 : micros;
        return 1 + (long) (-Math.log(1 - random.nextDouble()) * stretched);
    }

    /** How much of something a history has, from 1 to {@code most}; in so many of a hundred seeds, in others nothing. */
    int share(int percent, int most) {
        return percent(percent) ? 1 + below(most) : 0;
    }

    long bits() {
        return random.nextLong();
    }
}
