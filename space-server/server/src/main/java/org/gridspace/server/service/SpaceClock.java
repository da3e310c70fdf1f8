package org.gridspace.server.service;

import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.gridspace.server.engine.command.ClockState;

/**
 * Keeps space time on one replica, in milliseconds. Space time starts at the wall clock of a space's first leader, and then
 * follows the monotonic clock. It stops during pauses and sleep, and ignores steps of the wall clock. The
 * {@link ClockState} records these differences, and the leader logs it whenever it changes.
 *
 * <p>A follower sets its clock by each command that it applies. As the next leader, it continues from there, so the wall
 * clocks of the replicas need not agree. Only a replica that has seen no leader since its start relies on its wall clock.
 * Confined to the space's thread.
 */
final class SpaceClock {
    /** The time for which a step of the wall clock must last before it is believed. */
    static final long STEP_TRUSTED_AFTER_MILLIS = 60_000;
    /** The largest difference between two clocks that counts as the noise of reading them. */
    static final long TOLERANCE_MILLIS = 100;

    /** The monotonic clocks of two machines drift apart by less than one part in this number. */
    private static final long MAX_DRIFT = 1_000;

    private static final long SLEEP_CHECK_INTERVAL_MILLIS = 500;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final HostClock host;
    private long startMillis;
    private long startNanos;
    private ClockState state = ClockState.INITIAL;
    private boolean hasSeenLeader;
    /** The space time of the latest step of the wall clock. */
    private long steppedAtMillis;

    private long nextSleepCheckMillis;
    /** The uptime minus the monotonic time, at the last check. It grows by the duration of each sleep. */
    private long sleepMarkMillis;

    SpaceClock(HostClock host) {
        this.host = host;
        set(host.wallMillis().getAsLong());
        sleepMarkMillis = readSleepMark();
    }

    /** Returns space time. On a leader, it decreases only by {@link #leaveOut}. */
    long nowMillis() {
        return startMillis + (host.nanoTime().getAsLong() - startNanos) / NANOS_PER_MILLI;
    }

    private void set(long nowMillis) {
        startMillis = nowMillis;
        startNanos = host.nanoTime().getAsLong();
    }

    /** Records that another replica leads, so that the commands that this replica applies last are recent. */
    void sawLeader() {
        hasSeenLeader = true;
    }

    boolean hasSeenLeader() {
        return hasSeenLeader;
    }

    /** Returns how far this host's wall clock is ahead of space time plus all pauses. Only a step of that clock changes it. */
    long offsetMillis() {
        return state.wallAheadMillis() - state.pausedMillis();
    }

    /**
     * Sets a follower's clock to the time that the leader's clock has at least reached.
     *
     * @param isContinuous whether the leader's clock has run on since the previous call, apart from logged pauses. Then a
     *     command that arrives late does not set this clock back
     */
    void follow(long stampMillis, ClockState logged, boolean isContinuous) {
        long wallMillis = host.wallMillis().getAsLong();
        long now = nowMillis();
        if (!agree(wallMillis - now, state.wallAheadMillis())) {
            sleptMillis(); // the leader's stamp already accounts for any sleep so far
        }
        long pausedMillis = logged.pausedMillis() - state.pausedMillis();
        if (!isContinuous || stampMillis >= now - (now - startMillis) / MAX_DRIFT - pausedMillis) {
            set(stampMillis);
        } else {
            startMillis -= pausedMillis;
        }
        long ahead = wallMillis - nowMillis();
        long doubtedMillis = logged.wallAheadMillis() - logged.trustedAheadMillis();
        state = new ClockState(logged.pausedMillis(), logged.steppedMillis(), ahead, ahead - doubtedMillis);
    }

    /**
     * Starts a term as the leader.
     *
     * @param lastStampMillis the time of the last command, or 0 if the space is new
     * @param ownOffset the last {@link #offsetMillis} of this host's previous process, if it has stored one
     * @return the time since the last command if only the wall clock tells it, and otherwise 0
     */
    long lead(long lastStampMillis, ClockState logged, OptionalLong ownOffset) {
        long assumedMillis = 0;
        if (!hasSeenLeader || lastStampMillis == 0) {
            long wallMillis = host.wallMillis().getAsLong();
            // A recent step of the wall clock may have been taken back since. In doubt, less time has passed.
            long ownAhead =
                    ownOffset.isPresent() ? ownOffset.getAsLong() + logged.pausedMillis() : logged.wallAheadMillis();
            assumedMillis = LongStream.of(logged.wallAheadMillis(), logged.trustedAheadMillis(), ownAhead)
                    .map(ahead -> wallMillis - ahead - lastStampMillis)
                    .filter(passed -> passed >= -TOLERANCE_MILLIS)
                    .map(passed -> Math.max(0, passed))
                    .min()
                    .orElse(0);
            // A wall clock that was set back long ago may have been corrected while this host was down.
            long withoutStepsMillis = wallMillis - logged.pausedMillis() - lastStampMillis;
            if (Math.abs(withoutStepsMillis) < assumedMillis) {
                assumedMillis = Math.max(0, withoutStepsMillis);
            }
            set(lastStampMillis + assumedMillis);
            sleptMillis();
            long skewMillis = ownAhead - logged.wallAheadMillis();
            state = new ClockState(
                    logged.pausedMillis(),
                    logged.steppedMillis(),
                    wallMillis - startMillis,
                    logged.trustedAheadMillis() + skewMillis);
        }
        hasSeenLeader = true;
        steppedAtMillis = nowMillis();
        return assumedMillis;
    }

    /** Sets space time back by the duration of a pause, in which the monotonic clock has run on. */
    void leaveOut(long pausedMillis) {
        startMillis -= pausedMillis;
        state = withWallAhead(state, state.wallAheadMillis() + pausedMillis);
        addPause(pausedMillis);
    }

    private void addPause(long millis) {
        state = new ClockState(
                state.pausedMillis() + millis,
                state.steppedMillis(),
                state.wallAheadMillis(),
                state.trustedAheadMillis() + millis);
    }

    /** Compares space time with the wall clock, and returns the resulting state. */
    ClockState observe(long nowMillis) {
        long ahead = host.wallMillis().getAsLong() - nowMillis;
        if (!agree(ahead, state.wallAheadMillis())) {
            state = withWallAhead(state, ahead);
            steppedAtMillis = nowMillis;
            nextSleepCheckMillis = nowMillis;
        }
        if (stepMillis() > 0 && nowMillis >= nextSleepCheckMillis) {
            nextSleepCheckMillis = nowMillis + SLEEP_CHECK_INTERVAL_MILLIS;
            addPause(Math.min(stepMillis(), sleptMillis()));
        }
        long step = stepMillis();
        if (step != 0 && (agree(step, 0) || nowMillis - steppedAtMillis >= STEP_TRUSTED_AFTER_MILLIS)) {
            long stepped = state.steppedMillis() + (step > TOLERANCE_MILLIS ? step : 0);
            state = new ClockState(state.pausedMillis(), stepped, state.wallAheadMillis(), state.wallAheadMillis());
        }
        return state;
    }

    /** Returns the step of the wall clock that is not trusted yet. */
    private long stepMillis() {
        return state.wallAheadMillis() - state.trustedAheadMillis();
    }

    /** Returns how long the machine has slept since the last call, as far as the system reports it. */
    private long sleptMillis() {
        long before = sleepMarkMillis;
        sleepMarkMillis = Math.max(before, readSleepMark());
        return sleepMarkMillis - before > TOLERANCE_MILLIS ? sleepMarkMillis - before : 0;
    }

    /** Reads the uptime first, so that a delay between the two readings cannot look like sleep. */
    private long readSleepMark() {
        return host.uptimeMillis().getAsLong() - host.nanoTime().getAsLong() / NANOS_PER_MILLI;
    }

    private static ClockState withWallAhead(ClockState state, long aheadMillis) {
        return new ClockState(state.pausedMillis(), state.steppedMillis(), aheadMillis, state.trustedAheadMillis());
    }

    /** Returns whether two readings of a time differ by no more than noise. */
    static boolean agree(long millis, long otherMillis) {
        return Math.abs(millis - otherMillis) <= TOLERANCE_MILLIS;
    }
}
