package org.gridspace.verify.history;

import org.gridspace.verify.history.ConsumerPlan.Job;

/** An occurrence in a simulation of consumers. Each start of a program has a new number. */
public sealed interface ConsumerEvent {
    /** An event with the true time at which it has happened. */
    record Timed(long millis, ConsumerEvent event) {}

    // Commands of the log

    /**
     * The space has given an entry to a program.
     *
     * @param followsCrash whether the entry's last failure was the expiry of a session
     * @param spaceMillis the time by which the space fills the buckets of limits
     */
    record Claimed(
            long claim,
            Job job,
            int program,
            int failedAttempts,
            boolean isAhead,
            boolean followsCrash,
            long spaceMillis)
            implements ConsumerEvent {}

    /** A claim has ended. */
    record Ended(long claim, Ending ending) implements ConsumerEvent {}

    /** The ways in which a claim ends. */
    enum Ending {
        COMMITTED,
        FAILED,
        REJECTED,
        POSTPONED,
        RETURNED,
        SESSION_CLOSED,
        SESSION_EXPIRED
    }

    /** A class has been paused or resumed. */
    record Paused(int queue, boolean isPaused) implements ConsumerEvent {}

    /** The operator has removed a dead entry. */
    record Buried(Job job) implements ConsumerEvent {}

    /** A program has committed a time of the schedule. */
    record Scheduled() implements ConsumerEvent {}

    /**
     * A command that does not concern the idle class has examined more entries, for those that are stored, than any before it.
     *
     * @param stored the number of entries in the other classes, except results
     */
    record Examined(String command, long entries, int stored) implements ConsumerEvent {}

    // Handlers and programs

    /** A handler has started. */
    record Started(int run, Job job, int program) implements ConsumerEvent {}

    /** A handler has returned or thrown, which calls for the given end of its claim. */
    record Finished(int run, Ending ending, boolean hasResults) implements ConsumerEvent {}

    /** A program's calls of {@code close} have returned. */
    record Stopped(int program) implements ConsumerEvent {}

    /** A program's process has ended. */
    record Exited(int program) implements ConsumerEvent {}

    /** A program is suspended, cut off from the space or without workers for some time. */
    record Disturbed(int program, long millis) implements ConsumerEvent {}

    // The simulation

    /** A fault of any kind begins, and lasts for the given time. */
    record Fault(long millis) implements ConsumerEvent {}

    /** The space has become full, or has room again. */
    record Full(boolean isFull) implements ConsumerEvent {}

    /** The faults have ended, and all entries are written. */
    record Healed() implements ConsumerEvent {}

    /** All entries are finished, or their time is up. The schedule must go on from here. */
    record Drained() implements ConsumerEvent {}

    /** The space holds this result at the end. */
    record FoundResult(Job job) implements ConsumerEvent {}

    /** The space holds an entry for this time of the schedule at the end. */
    record FoundTime(long dueMillis) implements ConsumerEvent {}
}
