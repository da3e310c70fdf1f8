package org.gridspace.worker.timing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.clock.SpaceClockEstimate;
import org.gridspace.job.JobEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;
import org.jspecify.annotations.Nullable;

/**
 * Writes this worker's timings for one job to the job's space, at intervals of one to five seconds. Nothing is written for a job
 * that is too short to have a status. Thread-safe; no method blocks.
 */
final class JobTimingWriter {
    private static final Logger LOG = System.getLogger(JobTimingWriter.class.getName());
    private static final long MIN_JOB_NANOS = TimeUnit.MILLISECONDS.toNanos(StatusEntry.MIN_JOB_MILLIS);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Leaves time for the heartbeat that starts the write. */
    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(TimingReport.REFRESH_MILLIS - 500);

    /** The number of finished attempts from which a busy worker does not put off their report. */
    private static final int WORTH_WRITING = 20;

    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final TimingRecorder recorder;
    private final TimingDestination space;
    private final UUID job;
    private final Executor threads;
    private final long createdNanos = System.nanoTime();
    private final SpaceClockEstimate clock = new SpaceClockEstimate();

    private final TimingSeries series; // confined to the write in progress, as are the next two fields
    private @Nullable SpaceLease replaceable;
    private @Nullable SpaceClient replaceableIn;

    @GuardedBy("this")
    private final List<AttemptTimer> running = new ArrayList<>();

    @GuardedBy("this")
    private TimingBuffer buffer = new TimingBuffer();

    @GuardedBy("this")
    private CompletableFuture<?> lastCommit = CompletableFuture.completedFuture(null);

    @GuardedBy("this")
    private CompletableFuture<?> request = lastCommit;

    @GuardedBy("this")
    private long unwritten;

    @GuardedBy("this")
    private boolean hasStatus;

    @GuardedBy("this")
    private boolean hasEndedEarly;

    @GuardedBy("this")
    private boolean hasChanged;

    @GuardedBy("this")
    private long usedNanos = createdNanos;

    @GuardedBy("this")
    private long pauseNanos = PAUSE_NANOS / 2;

    @GuardedBy("this")
    private long writtenNanos = createdNanos - PAUSE_NANOS + MIN_JOB_NANOS;

    /** @param threads an executor for blocking work */
    JobTimingWriter(TimingRecorder recorder, TimingDestination space, UUID job, TimingSeries series, Executor threads) {
        this.recorder = recorder;
        this.space = space;
        this.job = job;
        this.series = series;
        this.threads = threads;
    }

    TimingDestination space() {
        return space;
    }

    synchronized void onBegun(AttemptTimer timer) {
        running.add(timer);
        hasChanged = true;
    }

    void onLeft(AttemptTimer timer, int slot) {
        recorder.release(slot);
        synchronized (this) {
            running.remove(timer);
            usedNanos = System.nanoTime();
        }
    }

    /** Announces a timing that will be added when the space has answered a commit. */
    synchronized void expect(CompletableFuture<?> added) {
        lastCommit = added;
    }

    /** Adds the timing of a finished attempt. */
    void add(TaskTiming timing) {
        recorder.count(timing.phases());
        long leasedMicros = timing.phases().waitMicros() + timing.endMicros() - timing.startMicros();
        boolean isLate = timing.queuedMillis() >= StatusEntry.MIN_JOB_MILLIS - leasedMicros / 1_000
                || timing.endMicros() * 1_000 - createdNanos >= MIN_JOB_NANOS;
        synchronized (this) {
            buffer.add(timing);
            unwritten++;
            hasChanged = true;
            hasStatus |= isLate;
        }
    }

    /** Starts a write if one is due. Returns false if this writer is no longer needed. */
    synchronized boolean beat(long nowNanos) {
        boolean isBusy = !running.isEmpty();
        hasStatus |= isBusy && nowNanos - createdNanos >= MIN_JOB_NANOS;
        if (!isBusy && (hasEndedEarly && !hasStatus || nowNanos - usedNanos > IDLE_NANOS)) {
            return false;
        }
        boolean isUrgent = hasChanged && !request.isCompletedExceptionally();
        long changeNanos = isBusy && unwritten < WORTH_WRITING ? Math.max(PAUSE_NANOS, pauseNanos) : PAUSE_NANOS;
        if (!request.isDone() || nowNanos - writtenNanos < (isUrgent ? changeNanos : REFRESH_NANOS)) {
            return true;
        }
        SpaceClient client = space.client();
        if (client != null && (hasChanged || isBusy)) {
            if (hasStatus) {
                writtenNanos = nowNanos;
                pauseNanos = isBusy ? Math.min(REFRESH_NANOS, 2 * pauseNanos) : PAUSE_NANOS / 2;
                request = write(CompletableFuture.completedFuture(null), client, false);
            } else {
                request = CompletableFuture.completedFuture(client).thenComposeAsync(this::checkJob, threads);
            }
        }
        return true;
    }

    /** Returns whether a write is in progress or will start shortly. The repetition of a refused write does not count. */
    synchronized boolean isWriting() {
        return !request.isDone() || hasChanged && !request.isCompletedExceptionally();
    }

    /** A job whose tasks were short has a status if it is still open now. */
    private CompletableFuture<Void> checkJob(SpaceClient client) {
        return client.readIfExists(JobEntry.template(job), 0).future().thenAccept(found -> {
            synchronized (this) {
                hasStatus |= found.isPresent();
                hasEndedEarly = found.isEmpty();
            }
        });
    }

    /** Writes the last report of a worker that is shutting down, if there is anything to report. */
    synchronized CompletableFuture<?> stop() {
        SpaceClient client = space.client();
        if (client != null && hasStatus && (hasChanged || !running.isEmpty() || !lastCommit.isDone())) {
            request = write(CompletableFuture.allOf(request, lastCommit), client, true);
        }
        return request;
    }

    @GuardedBy("this")
    private CompletableFuture<?> write(CompletableFuture<?> after, SpaceClient client, boolean isStopping) {
        return after.handle((done, failure) -> client)
                .thenComposeAsync(clock::update, threads)
                .thenComposeAsync(known -> send(client, isStopping), threads);
    }

    private CompletableFuture<SpaceLease> send(SpaceClient client, boolean isStopping) {
        TimingBuffer finished;
        List<AttemptTimer> timers;
        synchronized (this) {
            finished = buffer;
            buffer = new TimingBuffer();
            unwritten = 0;
            timers = List.copyOf(running);
            hasChanged = false;
        }
        long nowNanos = System.nanoTime();
        long offsetMicros = clock.toMicros(0);
        TimingEntry entry = series.pack(
                finished.toList().stream()
                        .map(timing -> timing.shifted(offsetMicros))
                        .toList(),
                timers.stream()
                        .map(timer -> timer.running(nowNanos))
                        .filter(Objects::nonNull)
                        .map(timing -> timing.shifted(offsetMicros))
                        .toList(),
                (nowNanos / 1_000 + offsetMicros) / 1_000,
                isStopping);
        return client.write(entry, TimingEntry.LEASE_MILLIS).whenComplete((lease, failure) -> {
            if (failure == null) {
                onWritten(client, lease);
            } else {
                onRefused(client, failure);
            }
        });
    }

    private void onWritten(SpaceClient client, SpaceLease lease) {
        recorder.keep(client, lease, replaceableIn == client ? replaceable : null);
        replaceable = series.onWritten() ? lease : null;
        replaceableIn = client;
    }

    private void onRefused(SpaceClient client, Throwable failure) {
        LOG.log(Level.DEBUG, () -> "Cannot write the task timings of job " + job + "; they are dropped: " + failure);
        replaceable = series.onRefused() ? replaceable : null;
        recorder.makeRoom(client, failure);
        synchronized (this) {
            hasChanged = true; // otherwise the last report might show attempts as running forever
        }
    }
}
