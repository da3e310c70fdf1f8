package org.gridspace.grid;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceLease;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.task.heap.Mentions;
import org.gridspace.vocabulary.Moment;
import org.jspecify.annotations.Nullable;

/** A task between its submission and its end. Fields are guarded by this object; the first two never change. */
final class SubmittedTask {
    private static final double GOLDEN = 0.618033988749895;

    private final int number;
    private final TaskFuture<?> future;
    private @Nullable Captured captured;

    @SuppressWarnings("UnusedVariable") // it's there to be had
    private @Nullable Mentions mentions;

    private int java = JobSender.ANY;
    private @Nullable SpaceLease lease;
    private @Nullable SpaceLease control;
    private @Nullable PendingMatch<?> withdrawal;
    private @Nullable Moment leased;
    private long renewalNanos;
    private long missingSinceNanos;
    private boolean missing;
    private boolean ended;
    private Runnable atEnd = () -> {};

    SubmittedTask(int number, TaskFuture<?> future) {
        this.number = number;
        this.future = future;
    }

    int number() {
        return number;
    }

    TaskFuture<?> future() {
        return future;
    }

    /** It has captured this, and these shared objects, which stay until it has ended. */
    synchronized void has(Captured large, @Nullable Mentions shared) {
        mentions = shared;
        captured = large;
    }

    /** Which workers may take it, as {@link JobSender#javaOf} says. */
    synchronized void needs(int feature) {
        java = feature;
    }

    /** A template for its entry. */
    synchronized Entry template(UUID job) {
        return java != JobSender.ANY ? LaterTaskEntry.template(job, number) : TaskEntry.template(job, number);
    }

    /**
     * The entry is in the space. The next renewal comes after a quarter to a half of the lease, at another moment for each
     * task of a burst.
     */
    synchronized void leased(SpaceLease entryLease, Moment sent, long leaseMillis) {
        lease = entryLease;
        double share = 0.25 + 0.25 * ((number * GOLDEN) % 1);
        leased = sent;
        renewalNanos = (long) (leaseMillis * 1e6 * share);
    }

    /** The space couldn't be told to renew the lease: that is due again at once, as it may be back just before the lease is over. */
    synchronized void notRenewed() {
        renewalNanos = 0;
    }

    /** The lease, if it's time to renew it. */
    synchronized @Nullable SpaceLease due(Moment now) {
        return leased != null && !missing && !ended && now.nanosSince(leased) >= renewalNanos ? lease : null;
    }

    /** The space doesn't know the entry any more: either its result is on its way, or the task is lost. */
    synchronized void missing(long nowNanos) {
        missing = true;
        missingSinceNanos = nowNanos;
    }

    /** Whether it has been missing for that long. */
    synchronized boolean isMissing(long nowNanos, long nanos) {
        return missing && !ended && nowNanos - missingSinceNanos >= nanos;
    }

    /** A take is out for the entry, should it come back from its worker. False if the task has ended, then withdraw it. */
    synchronized boolean withdrawnBy(PendingMatch<?> pending) {
        withdrawal = pending;
        return !ended;
    }

    /** A control entry stands in the space. False if the task has ended, then cancel it. */
    synchronized boolean controlledBy(SpaceLease controlLease) {
        control = controlLease;
        return !ended;
    }

    /** Runs that when it's over, at once if it is. */
    void atEnd(Runnable action) {
        synchronized (this) {
            if (!ended) {
                atEnd = action;
                return;
            }
        }
        action.run();
    }

    /** It's over: takes back what was said about it in the space. */
    void end() {
        PendingMatch<?> pending;
        SpaceLease word;
        Captured its;
        Runnable last;
        synchronized (this) {
            ended = true;
            last = atEnd;
            pending = withdrawal;
            word = control;
            its = captured;
            mentions = null;
        }
        last.run();
        if (its != null) {
            its.end();
        }
        if (pending != null) {
            pending.withdraw();
        }
        if (word != null) {
            word.cancelAsync();
        }
    }
}
