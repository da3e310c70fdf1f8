package org.gridspace.worker.lease;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.job.JobDescriptor;
import org.jspecify.annotations.Nullable;

/** Tracks the unfinished jobs in one space for which this worker runs tasks. Thread-safe. */
public final class ActiveJobRegistry {
    private static final long READ_MILLIS = 5_000;

    private final TaskFeed feed;
    private final TaskQueue taskQueue;
    private final Consumer<ActiveJob> onOver;
    private final @Nullable OwnerSecret secret;

    /** The descriptors that are in use here or in the {@code JobWatcher}, so that a job's key is requested only once. */
    private final Cache<UUID, JobDescriptor> descriptors =
            Caffeine.newBuilder().executor(Runnable::run).weakValues().build();

    private final Map<UUID, ActiveJob> jobs = new ConcurrentHashMap<>();

    /** @param onOver called when a job is removed from this registry */
    public ActiveJobRegistry(
            TaskFeed feed, TaskQueue taskQueue, @Nullable OwnerSecret secret, Consumer<ActiveJob> onOver) {
        this.feed = feed;
        this.taskQueue = taskQueue;
        this.secret = secret;
        this.onOver = onOver;
    }

    /** Returns the job if this worker has recently had one of its tasks, otherwise null. */
    public @Nullable ActiveJob known(UUID id) {
        return jobs.get(id);
    }

    /** Returns whether this worker may hold residents of a job. */
    public boolean hasResidents() {
        return jobs.values().stream().anyMatch(ActiveJob::hasResidents);
    }

    /** Returns the job if it is alive. Reads the job's entry from the space on first use. */
    public Optional<ActiveJob> find(UUID id) throws InterruptedException, TimeoutException, ExecutionException {
        ActiveJob known = jobs.get(id);
        if (known != null && !known.isOver()) {
            known.use();
            return Optional.of(known);
        }
        SpaceClient at = feed.client();
        if (at == null) {
            return Optional.empty();
        }
        JobEntry entry = at.readIfExists(JobEntry.template(id), 0)
                .future()
                .get(READ_MILLIS, TimeUnit.MILLISECONDS)
                .orElse(null);
        if (!(entry instanceof JobSpecEntry spec)) {
            return Optional.empty();
        }
        JobDescriptor descriptor = describe(at, id, spec);
        return Optional.of(
                jobs.compute(id, (key, now) -> now == null || now.isOver() ? new ActiveJob(descriptor) : now));
    }

    /** Returns the descriptor of the job with the given entry. */
    public JobDescriptor describe(SpaceClient at, UUID id, JobSpecEntry spec) {
        return descriptors.get(id, key -> new JobDescriptor(at, id, spec, secret));
    }

    /** Checks all jobs: stops the tasks of jobs whose entry no longer exists, and forgets idle jobs. */
    public void check(long now, long idleNanos) {
        SpaceClient at = feed.client();
        if (at == null) {
            return;
        }
        for (ActiveJob job : jobs.values()) {
            if (job.isIdle(now, idleNanos) && !hasTaskOf(job)) { // keep watching jobs with long-running tasks
                end(job);
            } else if (job.isCheckDue(now) || hasTaskOf(job)) {
                endIfOver(job, at);
            }
        }
    }

    /** Checks now which jobs are over, without waiting for the answers. */
    public void checkAll(SpaceClient at) {
        jobs.values().forEach(job -> endIfOver(job, at));
    }

    private void endIfOver(ActiveJob job, SpaceClient at) {
        at.readIfExists(JobEntry.template(job.id()), 0).future().whenComplete((found, failure) -> {
            if (failure == null && found.isEmpty()) {
                over(job);
            }
        });
    }

    private boolean hasTaskOf(ActiveJob job) {
        return taskQueue.leasedTasks().stream().anyMatch(task -> isOf(job, task));
    }

    private boolean isOf(ActiveJob job, LeasedTask task) {
        return task.feed() == feed && job.id().equals(task.entry().job);
    }

    private void over(ActiveJob job) {
        end(job);
        for (LeasedTask task : taskQueue.leasedTasks()) {
            if (isOf(job, task)) {
                task.stop(StopReason.JOB_OVER);
            }
        }
    }

    private void end(ActiveJob job) {
        job.end();
        jobs.remove(job.id(), job);
        onOver.accept(job);
    }

    /** Removes all jobs. Called when the connection to the space ends. */
    public void forget() {
        jobs.values().forEach(this::end);
        descriptors.invalidateAll();
    }

    /** See {@code StackReporter.watch}. */
    public void watchForStackRequests(LeasedTask task) {
        SpaceClient at = feed.client();
        UUID id = task.entry().job;
        ActiveJob job = id == null ? null : known(id);
        if (at != null && job != null) {
            job.stacks().watch(at);
        }
    }

    /** Starts watching for the task's cancellation, and writes an entry that shows which worker is running the task. */
    public void watch(LeasedTask task, String worker) {
        SpaceClient at = feed.client();
        QueuedTaskEntry entry = task.entry();
        if (at == null || entry.job == null || entry.number == null) {
            return;
        }
        ActiveJob job = known(entry.job);
        if (job != null) {
            task.marker().write(at, job, entry.number, worker);
        }
        if (job == null || !job.awaitsFirstCancellation(at, () -> watchEachTaskOf(job, at))) {
            task.watchForCancellation(at);
        }
    }

    private void watchEachTaskOf(ActiveJob job, SpaceClient at) {
        for (LeasedTask task : taskQueue.leasedTasks()) {
            if (isOf(job, task) && !job.isOver() && task.marker().wasRequested() && task.isUnwatched()) {
                task.watchForCancellation(at);
            }
        }
    }
}
