package org.gridspace.grid.dispatch;

import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskLease;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.vocabulary.DualClockTime;
import org.jspecify.annotations.Nullable;

/**
 * Writes the attempts of a job's tasks to the space, renews their leases and detects when one has disappeared. See
 * {@code org.gridspace.job} for the durations. Thread-safe.
 */
final class SpaceTaskChannel implements TaskChannel {
    private static final int MAX_RENEWALS_IN_FLIGHT = 2000;
    private static final int CONTROL_LEASES = 5;
    private static final double GOLDEN_RATIO_FRACTION = 0.618033988749895;

    private final SpaceClient client;
    private final UUID job;
    private final long jobLeaseMillis;
    private final SendWindow window = new SendWindow();
    private final Set<WrittenAttempt> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger renewalsInFlight = new AtomicInteger();

    SpaceTaskChannel(SpaceClient client, UUID job, long jobLeaseMillis) {
        this.client = client;
        this.job = job;
        this.jobLeaseMillis = jobLeaseMillis;
    }

    @Override
    public Attempt open(QueuedTaskEntry entry) {
        var attempt = new WrittenAttempt(entry);
        open.add(attempt);
        return attempt;
    }

    /** Returns the interval in which {@link #renewLeases} must be called. */
    long tickMillis() {
        return Math.min(1000, jobLeaseMillis / 8);
    }

    private long leaseMillis() {
        return TaskLease.millis(jobLeaseMillis, open.size());
    }

    /** Renews the leases that are due. Does not block. */
    void renewLeases(DualClockTime now) {
        for (WrittenAttempt attempt : open) {
            if (renewalsInFlight.get() >= MAX_RENEWALS_IN_FLIGHT) {
                return; // the next call renews the rest in time
            }
            attempt.check(now);
        }
    }

    /** Removes the remaining attempts of the finished job. Workers that run one of them detect the job's end. */
    void close() {
        open.forEach(WrittenAttempt::remove);
    }

    private final class WrittenAttempt implements Attempt {
        private final QueuedTaskEntry entry;
        private final int number;

        private @Nullable Listener listener; // guarded by this, as are all below
        private @Nullable SpaceLease lease;
        private @Nullable DualClockTime leasedAt;
        private long renewalNanos;
        private @Nullable DualClockTime missingSince;
        private @Nullable PendingMatch<?> pendingRecall;
        private @Nullable CompletableFuture<SpaceLease> stopRequest;
        private boolean isClosed;

        WrittenAttempt(QueuedTaskEntry entry) {
            this.entry = entry;
            this.number = Objects.requireNonNull(entry.number);
        }

        @Override
        public void send(Listener to) {
            long millis = leaseMillis();
            DualClockTime now = DualClockTime.now();
            window.send(entry.task == null ? 0 : entry.task.length, () -> client.write(entry, millis))
                    .whenComplete((granted, failure) -> {
                        if (failure == null) {
                            written(to, granted, now, millis);
                        } else {
                            to.onRejected(failure);
                        }
                    });
        }

        private synchronized void written(Listener to, SpaceLease granted, DualClockTime at, long millis) {
            listener = to;
            lease = granted;
            leased(at, millis);
        }

        /** The next renewal is due after a quarter to a half of the lease, which spreads out those of a burst of tasks. */
        private synchronized void leased(DualClockTime at, long millis) {
            leasedAt = at;
            renewalNanos = (long) (millis * 1e6 * (0.25 + 0.25 * ((number * GOLDEN_RATIO_FRACTION) % 1)));
        }

        void check(DualClockTime now) {
            SpaceLease due;
            Listener waiting;
            synchronized (this) {
                boolean isDue = missingSince == null && leasedAt != null && now.nanosSince(leasedAt) >= renewalNanos;
                boolean isOverdue =
                        missingSince != null && now.nanosSince(missingSince) >= 2 * tickMillis() * 1_000_000;
                due = isDue ? lease : null;
                waiting = isOverdue ? listener : null;
                missingSince = isOverdue ? now : missingSince;
            }
            if (due != null) {
                renew(due, now);
            } else if (waiting != null) {
                lookForResult(waiting);
            }
        }

        private void renew(SpaceLease due, DualClockTime now) {
            long millis = leaseMillis();
            leased(now, millis);
            renewalsInFlight.incrementAndGet();
            due.renewAsync(millis).whenComplete((done, failure) -> {
                renewalsInFlight.decrementAndGet();
                if (failure != null) {
                    notRenewed(failure, now);
                }
            });
        }

        /** Any failure other than a missing entry is retried at once, since the space may return just in time. */
        private synchronized void notRenewed(Throwable failure, DualClockTime at) {
            renewalNanos = 0;
            if (failure instanceof UnknownLeaseException || failure.getCause() instanceof UnknownLeaseException) {
                missingSince = at;
            }
        }

        /** The entry is gone. Usually its result has just been written, and the master has not taken it yet. */
        private void lookForResult(Listener waiting) {
            var template = new TaskResultEntry();
            template.job = job;
            template.attempt = entry.attempt;
            client.readIfExists(template, 0).future().thenAccept(found -> {
                if (found.isEmpty() && open.contains(this)) {
                    waiting.onLost();
                }
            });
        }

        private QueuedTaskEntry template() {
            QueuedTaskEntry template = QueuedTaskEntry.template(job, number);
            template.attempt = entry.attempt;
            return template;
        }

        @Override
        public CompletableFuture<Boolean> recall() {
            return isFound(client.take(template(), 0));
        }

        @Override
        public CompletableFuture<Boolean> recallWhenReturned() {
            PendingMatch<?> take;
            synchronized (this) {
                if (isClosed || pendingRecall != null) {
                    return CompletableFuture.completedFuture(false);
                }
                take = client.take(template(), Long.MAX_VALUE);
                pendingRecall = take;
            }
            return isFound(take).whenComplete((found, failure) -> recallEnded());
        }

        private synchronized void recallEnded() {
            pendingRecall = null;
        }

        private static CompletableFuture<Boolean> isFound(PendingMatch<?> take) {
            return take.future().handle((found, failure) -> failure == null && found.isPresent());
        }

        @Override
        public synchronized void stop() {
            if (!isClosed && stopRequest == null) {
                stopRequest = client.write(ControlEntry.cancelTask(job, number), CONTROL_LEASES * jobLeaseMillis);
            }
        }

        void remove() {
            SpaceLease granted;
            synchronized (this) {
                granted = lease;
            }
            close();
            if (granted != null) {
                granted.cancelAsync();
            }
        }

        @Override
        public void close() {
            open.remove(this);
            PendingMatch<?> take;
            CompletableFuture<SpaceLease> request;
            synchronized (this) {
                isClosed = true;
                take = pendingRecall;
                request = stopRequest;
                stopRequest = null;
            }
            if (take != null) {
                take.withdraw();
            }
            if (request != null) {
                request.thenAccept(SpaceLease::cancelAsync);
            }
        }
    }
}
