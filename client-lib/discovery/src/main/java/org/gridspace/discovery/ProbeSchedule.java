package org.gridspace.discovery;

import java.util.random.RandomGenerator;
import org.gridspace.common.Backoff;

/**
 * Chooses the pauses between the probes of one tracker. The more connections the tracker has had, the longer is the
 * time over which its members spread their attempts, so that it sees 50 to 100 new connections per second in a grid of
 * up to 1,000 members. Not thread-safe.
 */
final class ProbeSchedule {
    /** The longest pause while the tracker answers. */
    static final long CHECK_MILLIS = 5_000;

    /** The longest pause after a failed attempt in a small grid. */
    static final long RETRY_MILLIS = 2_000;

    private static final long MILLIS_PER_CONNECTION = 20;

    /** Leaves time to register with a restarted tracker within 30 s. */
    private static final long MAX_SPREAD_MILLIS = 20_000;

    private static final Backoff OVERLOAD_MILLIS = new Backoff(RETRY_MILLIS, 8_000);

    private final RandomGenerator random;
    private long spreadMillis;
    private long overloadMillis;

    ProbeSchedule(RandomGenerator random) {
        this.random = random;
    }

    /** Returns the time over which the members of a tracker with so many connections spread what they all do. */
    static long spreadMillis(long connections) {
        return Math.max(0, Math.min(connections, MAX_SPREAD_MILLIS / MILLIS_PER_CONNECTION)) * MILLIS_PER_CONNECTION;
    }

    /** Returns the pause after an answer. */
    long afterAnswer() {
        overloadMillis = 0;
        return Backoff.jittered(CHECK_MILLIS, 8, random);
    }

    /**
     * Returns the pause after a session has ended, which all members of a stopped tracker notice at the same moment.
     *
     * @param ageMillis how long the session has lasted; sessions that end at once are not opened in a tight loop
     */
    long afterLoss(long connections, long ageMillis) {
        spreadMillis = spreadMillis(connections);
        return Math.max(0, RETRY_MILLIS - ageMillis) + random.nextLong(spreadMillis + 1);
    }

    /**
     * Returns the pause after a failed attempt.
     *
     * @param wasAccepted whether something has accepted the connection, and so may be overloaded
     */
    long afterFailure(boolean wasAccepted) {
        overloadMillis = wasAccepted ? OVERLOAD_MILLIS.after(overloadMillis) : 0;
        long longest = Math.max(RETRY_MILLIS, Math.max(spreadMillis, overloadMillis));
        return Backoff.jittered(longest, 2, random);
    }
}
