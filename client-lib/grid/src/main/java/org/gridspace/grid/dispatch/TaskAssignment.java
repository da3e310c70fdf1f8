package org.gridspace.grid.dispatch;

import org.gridspace.job.QueuedTaskEntry;

/** The assignment of a task to one worker. The task's entry is either waiting in the space or leased by that worker. */
final class TaskAssignment {
    private final CandidateWorker worker;
    private final long sinceMillis;
    private final QueuedTaskEntry entry;
    private final TaskChannel.Attempt attempt;
    private long lastCheckMillis;
    private boolean isSlow;
    private boolean isAnswered;
    private boolean hasProgressed;

    TaskAssignment(CandidateWorker worker, long nowMillis, QueuedTaskEntry entry, TaskChannel.Attempt attempt) {
        this.worker = worker;
        this.sinceMillis = nowMillis;
        this.lastCheckMillis = nowMillis;
        this.entry = entry;
        this.attempt = attempt;
    }

    CandidateWorker worker() {
        return worker;
    }

    QueuedTaskEntry entry() {
        return entry;
    }

    TaskChannel.Attempt attempt() {
        return attempt;
    }

    long ageMillis(long nowMillis) {
        return nowMillis - sinceMillis;
    }

    /**
     * Returns whether it is time to check if the worker has started the task, and if so records the check. Older
     * assignments are checked less often.
     */
    boolean tryStartCheck(long nowMillis) {
        boolean isDue = nowMillis - lastCheckMillis >= Math.max(400, ageMillis(nowMillis) / 8);
        lastCheckMillis = isDue ? nowMillis : lastCheckMillis;
        return isDue;
    }

    /**
     * Returns whether the assignment is so slow that it no longer counts toward the attempts that the task needs. Its
     * result is still accepted.
     */
    boolean isSlow() {
        return isSlow && !isAnswered;
    }

    void markSlow() {
        isSlow = true;
    }

    /** Returns whether another attempt has continued from a new checkpoint, which this one shares, since this one began. */
    boolean hasProgressed() {
        return hasProgressed;
    }

    void markProgressed() {
        hasProgressed = true;
    }

    /** Returns whether the result has arrived and is being read. */
    boolean isAnswered() {
        return isAnswered;
    }

    void markAnswered() {
        isAnswered = true;
        attempt.close();
    }
}
