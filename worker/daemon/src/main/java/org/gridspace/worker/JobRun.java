package org.gridspace.worker;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.jspecify.annotations.Nullable;

/** A job that this worker has to do with, at one space. Thread-safe. */
final class JobRun {
    private static final int RESULT_LEASES = 5;
    private static final long DEFAULT_LEASE_MILLIS = 60_000;
    private static final long MIN_LEASE_MILLIS = 1_000;
    private static final long MAX_LEASE_MILLIS = 86_400_000;

    private final JobCard card;
    private final UUID id;
    private final String name;
    private final long resultLeaseMillis;
    private @Nullable CompletableFuture<Boolean> wantsOutput; // guarded by this
    private volatile boolean over;
    private volatile long taskNanos = -1;
    private volatile long usedAtNanos = System.nanoTime();

    JobRun(JobCard card) {
        JobEntry entry = card.entry();
        this.card = card;
        this.id = card.id();
        this.name = entry.name == null ? id.toString() : entry.name;
        this.resultLeaseMillis = RESULT_LEASES * bounded(entry.leaseMillis);
    }

    private static long bounded(@Nullable Long leaseMillis) {
        return leaseMillis == null
                ? DEFAULT_LEASE_MILLIS
                : Math.min(MAX_LEASE_MILLIS, Math.max(MIN_LEASE_MILLIS, leaseMillis));
    }

    JobCard card() {
        return card;
    }

    /** One of its tasks has run so long. Of two at once one may be lost. */
    void took(long nanos) {
        long before = taskNanos;
        taskNanos = before < 0 ? nanos : (3 * before + nanos) / 4;
    }

    /** How long its tasks take here; null before one has ended. */
    @Nullable
    Long taskMillis() {
        return taskNanos < 0 ? null : TimeUnit.NANOSECONDS.toMillis(taskNanos);
    }

    UUID id() {
        return id;
    }

    /** How long a result waits for its master: long enough for one that can hardly keep up. */
    long resultLeaseMillis() {
        return resultLeaseMillis;
    }

    /** Whether its master wants to have what its tasks print. The space is asked once. */
    synchronized CompletableFuture<Boolean> wantsOutput(SpaceClient client) {
        CompletableFuture<Boolean> answer = wantsOutput;
        if (answer == null || answer.isCompletedExceptionally()) {
            answer =
                    client.readIfExists(ControlEntry.sendOutput(id), 0).future().thenApply(Optional::isPresent);
            wantsOutput = answer;
        }
        return answer;
    }

    void use() {
        usedAtNanos = System.nanoTime();
    }

    boolean isIdle(long now, long nanos) {
        return now - usedAtNanos >= nanos;
    }

    /** The job's entry is gone. */
    void end() {
        over = true;
    }

    boolean isOver() {
        return over;
    }

    @Override
    public String toString() {
        return name;
    }
}
