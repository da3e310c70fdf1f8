package org.gridspace.server.replication.log;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs tasks once a majority has confirmed that this replica leads. One round of confirmation is open at a time, and it
 * serves only the tasks that were added before it started. Confined to the space's thread.
 */
final class LeadershipConfirmations {
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<Runnable> askMajority;
    private final Runnable scheduleRound;
    private List<Runnable> waiting = new ArrayList<>();
    private List<Runnable> inRound = List.of();
    private long askedNanos;
    private long round;

    /**
     * @param askMajority runs its argument on the space's thread once a majority has confirmed the leadership
     * @param scheduleRound arranges for a later call of {@link #startRound}
     */
    LeadershipConfirmations(Consumer<Runnable> askMajority, Runnable scheduleRound) {
        this.askMajority = askMajority;
        this.scheduleRound = scheduleRound;
    }

    void add(Runnable task) {
        waiting.add(task);
    }

    /** Starts a round for the waiting tasks, unless there are none or a round is open. */
    void startRound() {
        if (inRound.isEmpty() && !waiting.isEmpty()) {
            inRound = waiting;
            waiting = new ArrayList<>();
            ask();
        }
    }

    boolean isRoundOpen() {
        return !inRound.isEmpty();
    }

    boolean isOverdue(long nowNanos) {
        return isRoundOpen() && nowNanos - askedNanos > ROUND_NANOS;
    }

    /** Asks for a confirmation of the open round. Answers to earlier requests no longer count. */
    void ask() {
        long asked = ++round;
        askedNanos = System.nanoTime();
        askMajority.accept(() -> confirmed(asked));
    }

    private void confirmed(long asked) {
        if (asked != round) {
            return;
        }
        round++;
        List<Runnable> tasks = inRound;
        inRound = List.of();
        tasks.forEach(Runnable::run);
        if (!waiting.isEmpty()) {
            scheduleRound.run();
        }
    }

    /** Drops all tasks without running them. */
    void clear() {
        waiting.clear();
        inRound = List.of();
        round++;
    }
}
