package org.gridspace.server.engine.command;

/**
 * Relates space time to real time and to the leader's wall clock. All values are in milliseconds. Immutable.
 *
 * @param pausedMillis the total time that has passed during pauses and sleep, in which space time was stopped
 * @param steppedMillis the total of the steps by which the wall clock was set ahead, and which have lasted
 * @param wallAheadMillis how far the wall clock is ahead of space time; negative if it is behind
 * @param trustedAheadMillis the same distance without a recent step of the wall clock, which may still be taken back
 */
public record ClockState(long pausedMillis, long steppedMillis, long wallAheadMillis, long trustedAheadMillis) {
    /** The state of a space whose time has always equalled the wall clock. */
    public static final ClockState INITIAL = new ClockState(0, 0, 0, 0);
}
