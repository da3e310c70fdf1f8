package org.gridspace.worker.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Consumer;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.StandingLock;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * The waiting requests whose answers stop a task: the read for its cancellation, and the request for its parent's lock.
 * Thread-safe. It uses the task's lock, so that no request is added unnoticed while the task finishes.
 */
final class StopTriggers {
    private final Object lock;
    private final Consumer<StopReason> stop;

    @GuardedBy("lock")
    private @Nullable PendingMatch<ControlEntry> watch;

    @GuardedBy("lock")
    private @Nullable StandingLock parentLock;

    @GuardedBy("lock")
    private boolean hasEnded;

    /** The requests that the caller of {@link #end} must withdraw, without holding the lock. */
    record Pending(
            @Nullable PendingMatch<ControlEntry> watch,
            @Nullable StandingLock parentLock) {}

    StopTriggers(Object lock, Consumer<StopReason> stop) {
        this.lock = lock;
        this.stop = stop;
    }

    boolean isWatching() {
        synchronized (lock) {
            return watch != null;
        }
    }

    void watchForCancellation(SpaceClient client, QueuedTaskEntry task) {
        if (task.job == null || task.number == null) {
            return;
        }
        PendingMatch<ControlEntry> match = client.read(ControlEntry.cancelTask(task.job, task.number), Long.MAX_VALUE);
        boolean tooLate;
        synchronized (lock) {
            tooLate = hasEnded || watch != null;
            watch = tooLate ? watch : match;
        }
        if (tooLate) {
            match.withdraw();
        }
        match.future().whenComplete((found, failure) -> {
            if (failure != null) {
                unwatched(match);
            } else if (found.isPresent()) {
                stop.accept(StopReason.CANCELLED);
            }
        });
    }

    /** Forgets a failed read so that it is retried. A full space, for example, rejects blocking reads. */
    private void unwatched(PendingMatch<ControlEntry> match) {
        synchronized (lock) {
            watch = watch == match ? null : watch;
        }
    }

    void watchParent(StandingLock ofParent) {
        boolean tooLate;
        synchronized (lock) {
            parentLock = ofParent;
            tooLate = hasEnded;
        }
        if (tooLate) {
            ofParent.close();
        }
        ofParent.held().thenRun(() -> stop.accept(StopReason.JOB_OVER));
    }

    /** Makes later requests withdraw themselves, and returns the present ones. */
    Pending end() {
        synchronized (lock) {
            hasEnded = true;
            return new Pending(watch, parentLock);
        }
    }
}
