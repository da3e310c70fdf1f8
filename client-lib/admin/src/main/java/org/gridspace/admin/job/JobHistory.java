package org.gridspace.admin.job;

import java.util.ArrayDeque;
import java.util.Deque;
import org.gridspace.admin.session.SpaceSessions;

/**
 * Remembers what successive polls have shown about an unfinished job. Times are in milliseconds of space time. Not
 * thread-safe.
 */
final class JobHistory {
    /** The time over which the rate of a job is measured, unless no task has ended in that time. */
    private static final long WINDOW_MILLIS = 60_000;

    private static final long MIN_WINDOW_MILLIS = 5_000;

    /** The oldest sample that still says something about the present. */
    private static final long MAX_GAP_MILLIS = 15_000;

    /** The most by which a report of progress can seem older than it is. */
    private static final long REPORT_DELAY_MILLIS = 3_000;

    /** The time that a master may take between removing its job's entry and writing its last report. */
    private static final long CLOSING_MILLIS = 3_000;

    /** The time that a master may take to reconnect after a restart of the space, and to write its expired job's entry again. */
    private static final long RETURNING_MILLIS = 15_000;

    private static final int MAX_SAMPLES = 128;

    /** The number of ended tasks or elements at each poll at which it had changed. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    private long seenAt;
    private long activeAt;
    private long openAt;
    private boolean isMasterGone;

    private record Sample(long atMillis, long ended) {}

    /**
     * Records a poll.
     *
     * @param isOpen whether the job's entry exists
     * @param hasLeases whether a worker has leased one of the job's tasks
     */
    void record(long now, JobStatus status, boolean isOpen, boolean hasLeases, SpaceSessions.Presence master) {
        if (now - seenAt > MAX_GAP_MILLIS) {
            samples.clear();
            isMasterGone = false;
            activeAt = status.writtenMillis(); // a master reports only changes
        }
        Sample last = samples.peekLast();
        if (last == null || last.ended != status.work().ended()) {
            activeAt = last == null ? activeAt : now;
            samples.add(new Sample(now, status.work().ended()));
        }
        while (samples.size() > MAX_SAMPLES
                || samples.size() > 2 && now - samples.getFirst().atMillis > WINDOW_MILLIS) {
            samples.removeFirst();
        }
        if (hasLeases || status.unfinished() == 0) {
            activeAt = now;
        }
        if (master != SpaceSessions.Presence.UNKNOWN) {
            isMasterGone = master.isGone();
        }
        openAt = isOpen ? now : Math.max(openAt, status.writtenMillis());
        seenAt = now;
    }

    /** Returns how long the job's tasks have been waiting without any of them running, at least. */
    long stalledMillis() {
        return Math.max(0, seenAt - activeAt);
    }

    /** Returns how long ago the job was last known to be open, or -1 if that is unknown. */
    long closedMillis() {
        return openAt == 0 ? -1 : Math.max(0, seenAt - openAt);
    }

    /**
     * Returns whether a job without an entry may still be in its master's hands.
     *
     * @param termMillis the time since which the space has served without interruption
     */
    boolean mayBeOpen(long termMillis) {
        boolean isClosing = openAt != 0 && closedMillis() < CLOSING_MILLIS;
        return !isMasterGone && (isClosing || openAt < termMillis && seenAt - termMillis < RETURNING_MILLIS);
    }

    boolean isMasterGone() {
        return isMasterGone;
    }

    /**
     * Estimates how long the unfinished tasks will take at the recent rate or, until that is known, at the job's average
     * rate. Returns -1 if there is no basis for an estimate.
     */
    long leftMillis(JobStatus status, long forMillis) {
        Sample first = samples.getFirst();
        boolean isRecent =
                seenAt - first.atMillis >= MIN_WINDOW_MILLIS && status.work().ended() > first.ended;
        long ended =
                isRecent ? status.work().ended() - first.ended : status.work().ended();
        long millis = isRecent ? seenAt - first.atMillis : forMillis;
        if (ended == 0
                || millis <= 0
                || status.work().unfinished() == 0
                || !status.work().totalKnown()) {
            return -1;
        }
        long left = (long) ((double) status.work().unfinished() * millis / ended);
        boolean isOverdue = status.writtenMillis() > 0 && seenAt - status.writtenMillis() - REPORT_DELAY_MILLIS > left;
        return isOverdue ? -1 : left; // the remaining tasks are slower than the others
    }
}
