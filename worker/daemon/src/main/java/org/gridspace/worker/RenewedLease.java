package org.gridspace.worker;

import java.util.function.Supplier;
import org.gridspace.client.Held;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.vocabulary.DualClockTime;

/** A task lease that this worker renews until it {@linkplain #end ends}. Thread-safe. */
final class RenewedLease {
    private final Held<QueuedTaskEntry> held;
    private final Supplier<TaskLeasePolicy> policy;
    private final Runnable onLost;
    private final long takenAtNanos = System.nanoTime();
    private DualClockTime renewed = DualClockTime.now(); // guarded by this, as are the next two
    private long grantedMillis;
    private boolean needsLongest;
    private volatile long confirmedAtNanos = takenAtNanos;
    private volatile long entryLeaseMillis; // 0 unless this worker renews the entry
    private volatile boolean isEnded;

    /**
     * @param leaseMillis the duration with which the lease was granted
     * @param onLost called if the lease is lost before it has ended
     */
    RenewedLease(Held<QueuedTaskEntry> held, long leaseMillis, Supplier<TaskLeasePolicy> policy, Runnable onLost) {
        this.held = held;
        this.grantedMillis = leaseMillis;
        this.policy = policy;
        this.onLost = onLost;
    }

    Held<QueuedTaskEntry> held() {
        return held;
    }

    /**
     * Renews the lease once a third of it has elapsed, including time in which this machine was suspended. The lease is
     * considered lost if the space has not confirmed it for the longest lease duration, not counting such time.
     */
    void renewIfDue(DualClockTime now) {
        long longest = policy.get().longest();
        synchronized (this) {
            // The heartbeat interval is a third of the shortest lease, and a heartbeat may come slightly early.
            long due = grantedMillis < longest ? grantedMillis / 4 : longest / 3;
            if (isEnded || now.nanosSince(renewed) < due * 1_000_000) {
                return;
            } else if (now.nanos() - confirmedAtNanos <= longest * 1_000_000) {
                renew(now, needsLongest ? longest : policy.get().leaseForAge((now.nanos() - takenAtNanos) / 1_000_000));
                return;
            }
        }
        onLost.run();
    }

    private synchronized void renew(DualClockTime now, long millis) {
        renewed = now;
        grantedMillis = millis;
        renewEntry();
        held.renew(millis).whenComplete((done, failure) -> {
            if (failure == null) {
                confirmedAtNanos = now.nanos();
            } else if (!isEnded) {
                policy.get().lost();
                onLost.run();
            }
        });
    }

    /**
     * Switches to the longest duration for good. Called before the task does something that others can observe, or
     * starts a long transfer.
     */
    synchronized void switchToLongest() {
        needsLongest = true;
        if (grantedMillis < policy.get().longest()) {
            renew(DualClockTime.now(), policy.get().longest());
        }
    }

    /** Renews the leased entry itself, now and with each renewal of the task lease. */
    void keepEntry(long leaseMillis) {
        entryLeaseMillis = Math.max(leaseMillis, policy.get().longest());
        renewEntry();
    }

    /** A failure needs no handling: if the entry of a subtask is gone, the parent runs the subtask itself. */
    private void renewEntry() {
        if (entryLeaseMillis > 0) {
            held.renewEntry(entryLeaseMillis);
        }
    }

    /** Stops renewing, because the lease is about to be committed or released, or is lost. */
    void end() {
        isEnded = true;
    }
}
