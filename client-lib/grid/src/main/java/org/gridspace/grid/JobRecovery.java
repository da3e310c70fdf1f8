package org.gridspace.grid;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridException;
import org.gridspace.grid.connection.CheckpointCopies;
import org.gridspace.grid.connection.CurrentConnection;
import org.gridspace.grid.connection.JobConnection;
import org.gridspace.grid.connection.SpaceStateUse;
import org.gridspace.grid.dispatch.JobDispatcher;
import org.gridspace.grid.dispatch.SpaceLink;
import org.gridspace.grid.outcome.JobTasks;
import org.gridspace.grid.result.JobSharedHeap;
import org.gridspace.grid.result.ResultReader;
import org.gridspace.grid.space.CurrentSpace;
import org.gridspace.grid.space.OutageWait;
import org.gridspace.grid.space.SpaceFailures;
import org.gridspace.grid.space.SpaceOutage;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.submit.JobEntryWriter;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Ends the outages of one job. For each outage, a thread waits until the grid's space answers, writes whatever the
 * space lacks of the job, and lets the dispatcher send the missing tasks. docs/internals/jobs.md describes the design.
 * Thread-safe.
 */
final class JobRecovery {
    private static final long ANSWER_MILLIS = 1_000;
    private static final long PAUSE_MILLIS = 200;

    /** The interval between the attempts of a job that has no unfinished tasks. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The limit for a space that belongs to this program. Nobody restarts such a space. */
    private static final long OWN_SPACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final JobContext job;
    private final SpaceOutage outage;
    private final CurrentSpace space;
    private final CurrentConnection connection;
    private final Parts parts;
    private final Consumer<GridException> onFailed;
    private final long limitNanos;

    /** The parts of the master that have something in the space. */
    record Parts(
            JobEntryWriter writer,
            JobDispatcher dispatcher,
            JobTasks tasks,
            ResultReader reader,
            JobSharedHeap heap,
            SpaceStateUse state,
            CheckpointCopies checkpoints) {}

    /** @param onFailed fails the job's unfinished tasks */
    JobRecovery(JobContext job, CurrentConnection connection, Parts parts, Consumer<GridException> onFailed) {
        this.job = job;
        this.outage = job.outage();
        this.space = job.grid().space();
        this.connection = connection;
        this.parts = parts;
        this.onFailed = onFailed;
        long configured = Timeout.SPACE_OUTAGE.nanos();
        this.limitNanos = space.isIndependent() ? configured : Math.min(configured, OWN_SPACE_NANOS);
    }

    /** Starts to recover from the outage that has broken the given link. Does not block. */
    void begin(SpaceLink broken) {
        DaemonThreads.start("gridspace-recovery-" + job.name(), () -> {
            try {
                broken.breakOff();
                parts.writer().inputs().suspend();
                parts.tasks().releaseCancelled();
                new Run().recover();
            } catch (GridException e) {
                giveUp(e);
            } catch (InterruptedException | RuntimeException e) {
                giveUp(OutageWait.lost(broken.client().address(), e, ""));
            }
        });
    }

    private void giveUp(GridException why) {
        onFailed.accept(why);
        outage.close();
        connection.close(CompletableFuture.completedFuture(null));
    }

    private int unfinished() {
        return job.lifecycle().unfinished().size();
    }

    /**
     * A request that shows whether a space has the job's entry.
     *
     * @param reports the number of reports of the outage that were made before the request
     */
    private record Probe(SpaceClient client, long reports, CompletableFuture<Boolean> hasJobEntry) {}

    /** The recovery from one outage. Confined to its thread. */
    private final class Run {
        private final OutageWait wait = new OutageWait(
                outage.hasLimit() || !space.isIndependent() ? limitNanos : Long.MAX_VALUE,
                job::print,
                System.nanoTime());
        private @Nullable Probe unanswered;
        private boolean wasJobLost;
        private boolean wasReplaced;

        void recover() throws InterruptedException {
            while (!outage.isClosed()) {
                SpaceClient client = space.client();
                try {
                    if (tryRestore(client)) {
                        parts.state().onOutageEnded();
                        wait.onRecovered(client.address(), wasJobLost, wasReplaced, unfinished());
                        parts.dispatcher().resume();
                        return;
                    }
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS); // another failure was reported meanwhile
                } catch (TimeoutException e) {
                    onFailure(client, outage.cause());
                } catch (ExecutionException e) {
                    onFailure(client, Objects.requireNonNullElse(e.getCause(), e));
                } catch (IOException e) {
                    onFailure(client, e);
                }
            }
        }

        private void onFailure(SpaceClient client, Throwable failure) throws InterruptedException {
            if (client.isClosed() || RequestRefused.denialOf(failure) != null) {
                throw SpaceFailures.ofJob(job.name(), client.address(), failure);
            }
            parts.writer().inputs().suspend();
            space.search();
            long failedNanos = System.nanoTime();
            boolean isIdle = unfinished() == 0;
            if (space.client() == client && !outage.isClosed()) {
                wait.onFailure(client.address(), failure, unfinished(), failedNanos);
            }
            do {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } while (unfinished() == 0
                    && !outage.isClosed()
                    && space.client() == client
                    && System.nanoTime() - failedNanos < IDLE_NANOS);
            if (isIdle) {
                wait.restart(System.nanoTime());
            }
        }

        /** Returns whether the outage has ended. */
        private boolean tryRestore(SpaceClient client)
                throws InterruptedException, ExecutionException, TimeoutException, IOException {
            Probe probe = unanswered;
            if (probe == null || probe.client() != client) {
                probe = new Probe(client, outage.reports(), JobConnection.hasJobEntry(client, job.id()));
            }
            unanswered = null;
            boolean hasJobEntry;
            try {
                hasJobEntry = probe.hasJobEntry().get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                unanswered = probe; // the connection may only be slow
                throw e;
            }
            boolean isNewSpace = connection.get().client() != client;
            boolean isJobLost = isNewSpace || !hasJobEntry;
            if (isJobLost && !isNewSpace && connection.get().wasCancelled()) {
                outage.close();
                connection.get().reportCancellation();
                return false;
            } else if (isJobLost) {
                startAfresh(client);
            }
            parts.writer().inputs().restore(client, isJobLost);
            if (!outage.isClosed() && parts.writer().rewrite()) {
                connection.get().start();
                if (wasJobLost) {
                    parts.checkpoints().restore(client);
                }
            }
            return outage.tryEnd(probe.reports(), client);
        }

        /** Prepares all parts for a space that does not have the job's entry. */
        private void startAfresh(SpaceClient client) {
            JobConnection previous = connection.get();
            boolean isNewSpace = previous.client() != client;
            parts.state().requireNothingLost(previous, isNewSpace, parts.heap().isInUse());
            wasJobLost |= previous.hasWrittenJobEntry();
            if (isNewSpace) {
                wasReplaced = true;
                connection.replace(client);
                parts.heap().moveTo(client);
                parts.reader().moveTo(client.blobClient());
            } else {
                previous.forgetEntries();
            }
            parts.dispatcher().onJobLost();
        }
    }
}
