package org.gridspace.verify.history;

import java.util.List;

/**
 * The work that the consumers of one simulation are given.
 *
 * @param queues the settings of each class of entries
 * @param jobs the entries, in the order of writing
 * @param leaseMillis the lease of the programs' sessions
 * @param scheduleMillis the period of the schedule that all programs declare, or 0 for none
 */
public record ConsumerPlan(List<Queue> queues, List<Job> jobs, long leaseMillis, long scheduleMillis) {
    /** The longest delay of a retry, of a postponement and of a delayed write. */
    public static final long DELAY_MILLIS = 1_000;

    /** The longest time for which a program that has ended stays down. */
    public static final long RESTART_MILLIS = 3_000;

    /** Covers what outlasts the faults: results that are kept for a minute, a consumer that is aside, and a distrusted clock. */
    private static final long RECOVERY_MILLIS = 90_000;

    private static final long ROUND_TRIPS_MILLIS = 100;
    /** The time for which consumers leave an unreadable entry to each other. */
    private static final long UNREADABLE_MILLIS = 40_000;
    /** The number of other entries that one crash can hold up. */
    private static final int BYSTANDERS = 8;

    /** Copies the lists. */
    public ConsumerPlan {
        queues = List.copyOf(queues);
        jobs = List.copyOf(jobs);
    }

    /** The behavior of an entry's handler. */
    public enum Kind {
        PLAIN(true),
        /** Returns a write with conditions. */
        CONDITIONAL(true),
        /** Fails its first attempt. */
        FLAKY(true),
        /** Postpones its first run. */
        POSTPONING(true),
        THROWING(false),
        REJECTING(false),
        /** Ends its program, or its sandbox in a pool. */
        CRASHING(false),
        /** Cannot be deserialized. */
        UNREADABLE(false),
        /** Returns results that the space can never accept. */
        INVALID(false),
        /** Runs until it is interrupted. */
        HANGING(false),
        /** Ignores interrupts, and returns a result long after its timeout. */
        DEAF(false);

        private final boolean isHealthy;

        Kind(boolean isHealthy) {
            this.isHealthy = isHealthy;
        }

        /** Returns whether the entry is to have a result. */
        public boolean isHealthy() {
            return isHealthy;
        }
    }

    /**
     * One entry.
     *
     * @param number its index in the plan
     * @param queue the index of its class
     * @param part which of the two queries of a split class it matches; 0 in other classes
     * @param workMillis the duration of its handler
     * @param bytes the size of its body
     */
    public record Job(int number, int queue, int part, int group, Kind kind, long workMillis, int bytes) {
        @Override
        public String toString() {
            return "entry " + number + " (" + kind + ")";
        }
    }

    /**
     * The settings of one class.
     *
     * @param parts the number of queries with conditions that divide the class, or 1 for a query without conditions
     * @param groupLimit the number of claims at a time per group, or 0 without groups
     * @param claims the limit of claims per period, or 0 for none
     * @param timeoutMillis the time limit of a handler, or 0 for none
     */
    public record Queue(int parts, int groupLimit, int claims, long periodMillis, int attempts, long timeoutMillis) {
        long tokenMillis() {
            return claims == 0 ? 0 : periodMillis / claims + 1;
        }
    }

    /** Returns the total size of the entries' bodies, which is 0 in a plan without large values. */
    public long bytes() {
        return jobs.stream().mapToLong(Job::bytes).sum();
    }

    /** Returns the settings of an entry's class. */
    public Queue queueOf(Job job) {
        return queues.get(job.queue());
    }

    /** Returns the time in which the consumers must finish the given entries once the faults have ended, one after another. */
    public long allowedMillis(List<Job> unfinished) {
        return RECOVERY_MILLIS
                + 2 * leaseMillis
                + unfinished.stream().mapToLong(this::allowedMillis).sum();
    }

    private long allowedMillis(Job job) {
        Queue queue = queueOf(job);
        long run = 2 * queue.tokenMillis() + job.workMillis() + ROUND_TRIPS_MILLIS; // running alone takes two claims
        long retry = run + DELAY_MILLIS;
        return switch (job.kind()) {
            case PLAIN, CONDITIONAL, REJECTING ->
                run + (queue.attempts() - 1) * job.workMillis(); // crashes repeat the work
            case FLAKY, POSTPONING -> run + retry;
            case THROWING, INVALID -> queue.attempts() * retry;
            case HANGING, DEAF -> queue.attempts() * (retry + 2 * queue.timeoutMillis());
            case UNREADABLE -> queue.attempts() * (UNREADABLE_MILLIS + 8 * retry);
            case CRASHING -> queue.attempts() * (leaseMillis + RESTART_MILLIS + BYSTANDERS * retry);
        };
    }
}
