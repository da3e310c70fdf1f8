package org.gridspace.worker.take;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.common.Backoff;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.job.JobDescriptor;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.job.TaskOutcomeCounters;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.runner.TaskRunnerProvider;
import org.jspecify.annotations.Nullable;

/**
 * Publishes offers: entries that tell a job's master that this worker is available. Only jobs whose masters assign
 * tasks to specific workers, or that have residents, ask for offers. A master takes each offer and remembers it. Thread-safe.
 */
public final class OfferPublisher {
    private static final long LEASE_MILLIS = 3_000;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(WorkerOfferEntry.BUSY_PAUSE_MILLIS);
    private static final Backoff BACKOFF =
            new Backoff(MIN_PAUSE_NANOS, TimeUnit.MILLISECONDS.toNanos(WorkerOfferEntry.MAX_PAUSE_MILLIS));

    private final String worker;
    private final Map<String, String> attributes;
    private final TaskQueue taskQueue;
    private final TaskRunnerProvider runners;
    private final TaskOutcomeCounters counters;

    /** @param attributes the worker's registration attributes, which are checked with {@link JobNeeds#lackOf} */
    public OfferPublisher(
            String worker,
            Map<String, String> attributes,
            TaskQueue taskQueue,
            TaskRunnerProvider runners,
            TaskOutcomeCounters counters) {
        this.worker = worker;
        this.attributes = attributes;
        this.taskQueue = taskQueue;
        this.runners = runners;
        this.counters = counters;
    }

    /**
     * Creates the offer for a job without publishing it.
     *
     * @param javas the worker's Java installations, oldest first
     */
    Offer to(JobDescriptor job, SpaceTaskFeed feed, SpaceClient client, List<TaskJdk> javas) {
        JobNeeds needs = Objects.requireNonNullElse(job.needs(), JobNeeds.NONE);
        boolean fits = needs.lackOf(JobNeeds.forJob(attributes, job.isOwn())).isEmpty()
                && (!job.isForTrustedWorkersOnly() || job.trustsThisWorker());
        return new Offer(
                job,
                feed,
                client,
                javas.stream()
                        .takeWhile(java -> fits && java.admission().takes(job))
                        .toList());
    }

    /** The offer to one job. Guarded by its {@link JobWatcher}. */
    final class Offer {
        private final JobDescriptor job;
        private final SpaceTaskFeed feed;
        private final SpaceClient client;
        private final List<TaskJdk> javas;
        private final String queue = UUID.randomUUID().toString();
        private @Nullable OfferEntry last;
        private @Nullable CompletableFuture<SpaceLease> lease;
        private long writtenAtNanos;
        private long pauseNanos = MIN_PAUSE_NANOS;

        private Offer(JobDescriptor job, SpaceTaskFeed feed, SpaceClient client, List<TaskJdk> javas) {
            this.job = job;
            this.feed = feed;
            this.client = client;
            this.javas = javas;
        }

        /** Returns whether this worker meets the job's requirements and currently accepts tasks. */
        boolean isPossible() {
            return !javas.isEmpty() && taskQueue.isOpen() && !taskQueue.declines(job.id());
        }

        /** Returns the secret name of the queue in which the master puts the tasks that it assigns to this worker. */
        String queue() {
            return queue;
        }

        /** Returns the Java installations on which this worker runs tasks of the job. */
        List<TaskJdk> javas() {
            return javas;
        }

        /** Returns whether the master has been sent an offer that still holds. */
        boolean isPublished() {
            return lease != null;
        }

        /** Makes the next {@link #renew} write the offer, because the master may have forgotten it. */
        void repeatSoon() {
            pauseNanos = 0;
        }

        /**
         * Writes the offer if it has changed or a repetition is due. Repetitions get rarer while the worker has no task
         * of the job.
         *
         * @param mayHaveTasks whether assigned tasks may be waiting for this worker
         */
        void renew(boolean mayHaveTasks) {
            OfferEntry before = last;
            long sinceNanos = System.nanoTime() - writtenAtNanos;
            if (mayHaveTasks || countTasks(true) > 0 || hasFailed()) {
                pauseNanos = Math.min(pauseNanos, MIN_PAUSE_NANOS);
            }
            if (before != null
                    && lease != null
                    && sinceNanos < pauseNanos
                    && Objects.equals(before.places, taskQueue.runLimit())
                    && (sinceNanos < MIN_PAUSE_NANOS || Objects.equals(before.others, countTasks(false)))) {
                return;
            }
            OfferEntry entry = entry();
            entry.attestation = before == null ? Owner.attest(client.credentials(), entry.words()) : before.attestation;
            CompletableFuture<SpaceLease> fresh = client.write(entry, LEASE_MILLIS);

            pauseNanos = BACKOFF.after(lease == null ? 0 : pauseNanos);
            lease = fresh;
            last = entry;
            writtenAtNanos = System.nanoTime();
        }

        private boolean hasFailed() {
            return lease != null && lease.isCompletedExceptionally();
        }

        private int countTasks(boolean ofThisJob) {
            return (int) taskQueue.leasedTasks().stream()
                    .filter(task -> job.id().equals(task.entry().job) == ofThisJob)
                    .count();
        }

        private WorkerOfferEntry entry() {
            var entry = new WorkerOfferEntry();
            entry.job = job.id();
            entry.queue = queue;
            ActiveJob run = feed.jobs().known(job.id());
            var machine = ManagementFactory.getOperatingSystemMXBean();
            entry.worker = worker;
            entry.whose = attributes.get(Owner.ATTRIBUTE);
            entry.java = javas.stream()
                    .takeWhile(TaskJdk::isUsable)
                    .mapToInt(TaskJdk::feature)
                    .max()
                    .orElse(0);
            entry.slots = (int) JobNeeds.number(attributes, "slots");
            entry.places = taskQueue.runLimit();
            entry.others = countTasks(false);
            entry.load = (int) (100 * Math.max(0, machine.getSystemLoadAverage()) / machine.getAvailableProcessors());
            entry.taskMillis = run == null ? null : run.taskMillis();
            entry.hasCode = runners.hasCode(String.valueOf(job.spec().code));
            entry.isConfined = runners.confines(job.isOwn());
            entry.lost = counters.counts().lost();
            return entry;
        }

        /** Tells the master that the offer has ended. */
        void withdraw() {
            if (lease != null) {
                var end = new WorkerOfferEntry();
                end.job = job.id();
                end.queue = queue;
                end.isWithdrawn = true;
                client.write(end, LEASE_MILLIS);
                lease = null;
            }
            remove();
        }

        /** Removes the last entry from the space, unless the master has taken it. */
        void remove() {
            if (lease != null) {
                lease.thenAccept(SpaceLease::cancelAsync);
                lease = null;
            }
        }
    }
}
