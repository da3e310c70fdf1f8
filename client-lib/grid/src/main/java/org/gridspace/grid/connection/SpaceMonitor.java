package org.gridspace.grid.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.grid.dispatch.SpaceLink;
import org.gridspace.grid.state.JobContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads a job's entry once per second while the job has unfinished tasks. It thus notices an outage within seconds,
 * long before the client gives up on its session. Confined to the lease thread, except for {@link #start} and
 * {@link #stop}.
 */
public final class SpaceMonitor {
    /** Counted in ticks rather than in time, so that a pause of this process is not blamed on the space. */
    private static final int MAX_SILENT_TICKS = 3;

    private final JobContext job;
    private final Supplier<JobConnection> connection;
    private final CheckpointCopies checkpoints;

    @GuardedBy("this")
    private @Nullable ScheduledFuture<?> ticks;

    @GuardedBy("this")
    private boolean isStopped;

    private CompletableFuture<?> probe = CompletableFuture.completedFuture(null);
    private @Nullable SpaceLink probed;
    private int silentTicks;

    public SpaceMonitor(JobContext job, Supplier<JobConnection> connection, CheckpointCopies checkpoints) {
        this.checkpoints = checkpoints;
        this.job = job;
        this.connection = connection;
    }

    /** Starts monitoring, unless the space belongs to this program. */
    public synchronized void start() {
        if (!isStopped && job.grid().space().isIndependent()) {
            checkpoints.follow(connection.get().client());
            ticks = job.grid().timer().scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
        }
    }

    private void tick() {
        SpaceLink link = job.outage().link();
        if (link == null || job.lifecycle().unfinished().isEmpty()) {
            return;
        }
        if (!link.client().isConnected()) {
            job.outage().report(new IOException("the connection is broken"));
        } else if (probe.isDone() || probed != link) {
            send(link);
            checkpoints.follow(link.client());
        } else if (++silentTicks >= MAX_SILENT_TICKS) {
            job.outage().report(new IOException("the space does not answer"));
        }
    }

    private void send(SpaceLink link) {
        boolean wasWritten = connection.get().hasWrittenJobEntry();
        probed = link;
        silentTicks = 0;
        probe = JobConnection.hasJobEntry(link.client(), job.id()).thenAccept(isPresent -> {
            if (wasWritten && !isPresent) {
                job.outage().report(new IOException("the job's entry is no longer in the space"));
            }
        });
    }

    public synchronized void stop() {
        isStopped = true;
        checkpoints.close();
        if (ticks != null) {
            ticks.cancel(false);
        }
    }
}
