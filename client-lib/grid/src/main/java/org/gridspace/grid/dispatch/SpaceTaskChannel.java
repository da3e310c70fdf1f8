package org.gridspace.grid.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskLease;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.vocabulary.DualClockTime;
import org.jspecify.annotations.Nullable;

/**
 * Writes the attempts of a job's tasks to the space, renews their leases and detects when one has disappeared. After an
 * outage, it finds out which attempts the space still has. See {@code org.gridspace.job} for the durations.
 * Thread-safe.
 */
final class SpaceTaskChannel implements TaskChannel {
    private static final int MAX_RENEWALS_IN_FLIGHT = 2000;
    private static final int CONTROL_LEASES = 5;
    private static final double GOLDEN_RATIO_FRACTION = 0.618033988749895;

    private final Supplier<@Nullable SpaceLink> links;
    private final UUID job;
    private final long jobLeaseMillis;
    private final @Nullable JobKey key;
    private final Set<WrittenAttempt> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger renewalsInFlight = new AtomicInteger();

    /**
     * @param links returns the current link to the space, or null during an outage
     * @param key the job's key, or null if its tasks carry no proof
     */
    SpaceTaskChannel(Supplier<@Nullable SpaceLink> links, UUID job, long jobLeaseMillis, @Nullable JobKey key) {
        this.key = key;
        this.links = links;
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
        SpaceLink link = links.get();
        if (link == null) {
            return;
        }
        for (WrittenAttempt attempt : open) {
            if (renewalsInFlight.get() >= MAX_RENEWALS_IN_FLIGHT) {
                return; // the next call renews the rest in time
            }
            attempt.recover(link);
            attempt.check(link, now);
        }
    }

    /** Records that the job's entry was missing from the space, so that workers may have removed any attempt. */
    void onJobLost() {
        open.forEach(WrittenAttempt::doubt);
    }

    /** Examines the attempts after an outage, oldest task first. Does not block. */
    void resume() {
        SpaceLink link = links.get();
        if (link != null) {
            open.stream().sorted(Comparator.comparingInt(each -> each.number)).forEach(each -> each.recover(link));
        }
    }

    /** Removes the remaining attempts of the finished job. Workers that run one of them detect the job's end. */
    void close() {
        open.forEach(WrittenAttempt::remove);
    }

    /** The master's knowledge of an attempt's entry. */
    private enum State {
        NEW,
        /** The space has not confirmed the write. */
        SENT,
        /** The entry is queued or with a worker, and its lease is renewed. */
        STORED,
        /** A renewal has not found the entry, so the master looks for its result. */
        MISSING,
        /** The space cannot have the entry, because of an outage. The attempt is dropped afterwards. */
        ABSENT,
        CLOSED;

        boolean mayFollow(State previous) {
            return switch (this) {
                case NEW -> false;
                case SENT -> previous == NEW;
                case STORED -> previous == SENT;
                case MISSING -> previous == STORED || previous == MISSING;
                case ABSENT, CLOSED -> previous != CLOSED;
            };
        }
    }

    private static boolean isPending(@Nullable PendingMatch<?> take) {
        return take != null && !take.future().isDone();
    }

    private final class WrittenAttempt implements Attempt {
        private final QueuedTaskEntry entry;
        private final int number;

        /** Undoes the attempt's requests when it completes, outside the lock. */
        private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

        @GuardedBy("this")
        private State state = State.NEW;

        @GuardedBy("this")
        private @Nullable Listener listener;

        @GuardedBy("this")
        private @Nullable SpaceLease lease;

        /** The time of the next renewal, or of the next search for the result. */
        @GuardedBy("this")
        private @Nullable DualClockTime dueAt;

        @GuardedBy("this")
        private @Nullable PendingMatch<?> pendingRecall;

        @GuardedBy("this")
        private @Nullable CompletableFuture<SpaceLease> stopRequest;

        @GuardedBy("this")
        private @Nullable SpaceClient sentThrough;

        /** The link on which the attempt was sent or last examined; null if it must be examined. */
        @GuardedBy("this")
        private @Nullable SpaceLink examinedOn;

        @GuardedBy("this")
        private @Nullable PendingMatch<?> pendingReclaim;

        /** Whether the entry must be taken back after an outage, because it is in doubt or no longer wanted. */
        @GuardedBy("this")
        private boolean needsReclaim;

        @GuardedBy("this")
        private boolean needsStop;

        /** Whether an outage or an expired lease would explain the disappearance of the entry. */
        @GuardedBy("this")
        private boolean mayBeDropped;

        WrittenAttempt(QueuedTaskEntry entry) {
            this.entry = entry;
            this.number = Objects.requireNonNull(entry.number);
        }

        /** Changes the state if that is allowed. A late answer of the space thus has no effect. */
        private synchronized boolean enter(State next) {
            boolean isAllowed = next.mayFollow(state);
            state = isAllowed ? next : state;
            return isAllowed;
        }

        @Override
        public void send(Listener to) {
            SpaceLink link = links.get();
            synchronized (this) {
                listener = to;
                examinedOn = link;
                if (!enter(link == null ? State.ABSENT : State.SENT) || link == null) {
                    return;
                }
                sentThrough = link.client();
            }
            entry.proof = key == null ? null : key.proof(entry);
            long millis = leaseMillis();
            DualClockTime now = DualClockTime.now();
            link.write(entry, entry.task == null ? 0 : entry.task.length, millis)
                    .whenComplete((granted, failure) -> {
                        if (failure == null) {
                            written(granted, now, millis);
                        } else if (SpaceLink.isOutage(failure)) {
                            notWritten(failure);
                            link.reportOutage(failure);
                        } else {
                            to.onRejected(failure);
                        }
                    });
        }

        private synchronized void notWritten(Throwable failure) {
            if (SpaceLink.wasNeverSent(failure)) {
                enter(State.ABSENT);
            }
            doubt();
        }

        /** Makes the next {@link #recover} find out whether the entry is in the space. */
        synchronized void doubt() {
            if (state != State.NEW) {
                needsReclaim = true;
                examinedOn = null;
            }
        }

        /** Drops the attempt if the space cannot have it, and repeats the requests that an outage has prevented. */
        void recover(SpaceLink link) {
            Listener waiting;
            boolean isAbsent;
            synchronized (this) {
                waiting = listener;
                if (waiting == null || state == State.CLOSED || examinedOn == link || links.get() != link) {
                    return;
                }
                examinedOn = link;
                mayBeDropped = true;
                isAbsent = isAbsent(link) && enter(State.ABSENT);
            }
            if (isAbsent) {
                waiting.onDropped();
            } else {
                requestStop(link);
                reclaim(link, waiting);
            }
        }

        /** Takes the entry back, if necessary. A worker that is running the attempt may finish it. */
        private void reclaim(SpaceLink link, Listener waiting) {
            PendingMatch<QueuedTaskEntry> take;
            synchronized (this) {
                if (state == State.CLOSED || !needsReclaim || isPending(pendingReclaim)) {
                    return;
                }
                take = untilClosed(link.client().takeIfExists(template(), Long.MAX_VALUE));
                pendingReclaim = take;
            }
            take.future().whenComplete((found, failure) -> {
                if (failure != null) {
                    doubt();
                } else if (found.isPresent()) {
                    waiting.onDropped();
                } else if (open.contains(this)) {
                    lookForResult(link, waiting).exceptionally(unknown -> {
                        doubt();
                        return null;
                    });
                }
            });
        }

        private <T> PendingMatch<T> untilClosed(PendingMatch<T> take) {
            closed.thenCompose(done -> isPending(take) ? take.withdraw() : take.future());
            return take;
        }

        private synchronized void written(SpaceLease granted, DualClockTime at, long millis) {
            if (enter(State.STORED)) {
                lease = granted;
                scheduleCheck(at, millis);
            }
        }

        /** A renewal is due after a quarter to a half of the lease, which spreads out those of a burst of tasks. */
        private synchronized void scheduleCheck(DualClockTime from, long leaseMillis) {
            double millis = state == State.MISSING
                    ? 2.0 * tickMillis()
                    : leaseMillis * (0.25 + 0.25 * ((number * GOLDEN_RATIO_FRACTION) % 1));
            dueAt = from.minus((long) (-millis * 1e6));
        }

        void check(SpaceLink link, DualClockTime now) {
            SpaceLease due;
            Listener waiting;
            long millis;
            synchronized (this) {
                if (dueAt == null || now.nanosSince(dueAt) < 0) {
                    return;
                }
                due = state == State.STORED ? lease : null;
                waiting = state == State.MISSING ? listener : null;
                millis = leaseMillis();
                scheduleCheck(now, millis);
            }
            if (due != null) {
                renew(due, now, millis);
            } else if (waiting != null) {
                lookForResult(link, waiting);
            }
        }

        private void renew(SpaceLease due, DualClockTime now, long millis) {
            renewalsInFlight.incrementAndGet();
            due.renewAsync(millis).whenComplete((done, failure) -> {
                renewalsInFlight.decrementAndGet();
                if (failure != null) {
                    notRenewed(due, failure, now);
                }
            });
        }

        /** Any failure other than a missing entry is retried at once, since the space may return just in time. */
        private synchronized void notRenewed(SpaceLease due, Throwable failure, DualClockTime at) {
            if (failure instanceof UnknownLeaseException || failure.getCause() instanceof UnknownLeaseException) {
                enter(State.MISSING);
                mayBeDropped |= due.getExpiration() <= System.currentTimeMillis(); // this process was paused
            }
            scheduleCheck(at, 0);
        }

        /** The entry is gone. Usually its result has just been written, and the master has not taken it yet. */
        private CompletableFuture<Void> lookForResult(SpaceLink link, Listener waiting) {
            var template = new TaskResultEntry();
            template.job = job;
            template.attempt = entry.attempt;
            return link.client().readIfExists(template, 0).future().thenAccept(found -> {
                if (found.isPresent() || !open.contains(this) || links.get() != link) {
                    return;
                }
                if (mayBeDropped()) {
                    waiting.onDropped();
                } else {
                    waiting.onLost();
                }
            });
        }

        private synchronized boolean mayBeDropped() {
            return mayBeDropped;
        }

        /** Returns whether the attempt has been sent, but the space behind the given link cannot have it. */
        private synchronized boolean isAbsent(@Nullable SpaceLink link) {
            return state == State.ABSENT || sentThrough != null && link != null && sentThrough != link.client();
        }

        /** The task of a split batch is running even while its entry is absent. */
        private boolean isRecalledAtOnce(@Nullable SpaceLink link) {
            return isAbsent(link) && !TaskBatch.isContinuationQueue(String.valueOf(entry.queue));
        }

        private QueuedTaskEntry template() {
            QueuedTaskEntry template = QueuedTaskEntry.template(job, number);
            template.attempt = entry.attempt;
            return template;
        }

        @Override
        public CompletableFuture<Boolean> recall() {
            SpaceLink link = links.get();
            boolean isAbsent = isRecalledAtOnce(link);
            if (isAbsent || link == null) {
                return CompletableFuture.completedFuture(isAbsent);
            }
            CompletableFuture<Boolean> answer = link.newAnswer();
            link.client().take(template(), 0).future().whenComplete((found, failure) -> {
                boolean isTaken = failure == null && found.isPresent();
                if (!answer.complete(isTaken) && isTaken) { // the caller has not waited for the end of the outage
                    doubt();
                }
            });
            return answer;
        }

        @Override
        public synchronized CompletableFuture<Boolean> recallWhenReturned() {
            SpaceLink link = links.get();
            needsReclaim = true;
            boolean isAbsent = state != State.CLOSED && isRecalledAtOnce(link);
            if (state == State.CLOSED || isAbsent || link == null || isPending(pendingRecall)) {
                return CompletableFuture.completedFuture(isAbsent);
            }
            pendingRecall = untilClosed(link.client().take(template(), Long.MAX_VALUE));
            return pendingRecall.future().handle((found, failure) -> failure == null && found.isPresent());
        }

        @Override
        public synchronized void stop() {
            needsStop = true;
            SpaceLink link = links.get();
            if (link != null) {
                requestStop(link);
            }
        }

        private synchronized void requestStop(SpaceLink link) {
            if (needsStop && state != State.CLOSED && (stopRequest == null || stopRequest.isCompletedExceptionally())) {
                stopRequest =
                        link.client().write(ControlEntry.cancelTask(job, number), CONTROL_LEASES * jobLeaseMillis);
                stopRequest.thenAcceptBoth(closed, (request, done) -> request.cancelAsync());
            }
        }

        void remove() {
            SpaceLease granted;
            synchronized (this) {
                granted = state == State.STORED ? lease : null;
            }
            close();
            if (granted != null) {
                granted.cancelAsync();
            }
        }

        @Override
        public void close() {
            open.remove(this);
            enter(State.CLOSED);
            closed.complete(null);
        }
    }
}
