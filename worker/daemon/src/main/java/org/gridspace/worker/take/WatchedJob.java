package org.gridspace.worker.take;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.worker.job.JobDescriptor;
import org.gridspace.worker.job.TaskJdk;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one job, and selects the job's queues from which this worker takes tasks. Guarded by its {@link JobWatcher}.
 */
final class WatchedJob {

    private final JobDescriptor job;
    private final SpaceTaskFeed feed;
    private final SpaceClient client;
    private final JobWatcher.Context shared;
    private final List<TaskJdk> javas;
    private final Runnable requestUpdate;

    /** The open sources for each queue. */
    private final Map<String, List<JobTaskSource>> sources = new HashMap<>();

    private OfferPublisher.@Nullable Offer offer;
    private @Nullable CompletableFuture<Optional<JobKey>> key;
    private boolean isActive;
    private boolean hasResidents;

    /** @param requestUpdate makes the watcher call {@link #update} soon; does not block */
    WatchedJob(
            JobDescriptor job,
            SpaceTaskFeed feed,
            SpaceClient client,
            JobWatcher.Context shared,
            List<TaskJdk> javas,
            Runnable requestUpdate) {
        this.job = job;
        this.feed = feed;
        this.client = client;
        this.shared = shared;
        this.javas = javas;
        this.requestUpdate = requestUpdate;
    }

    /** Opens and closes sources, and renews the offer. {@code isShared} states whether jobs compete for slots. */
    void update(boolean isShared) {
        if (shared.reporter().knowsCrashOf(job.id())) {
            key().ifPresent(known -> shared.reporter().reportCrashes(client, job, known));
        }
        if ((job.needs() != null || hasResidents) && offer == null) {
            offer = shared.offers().to(job, feed, client, javas);
        }
        OfferPublisher.Offer published = offer;
        if (published != null && !published.isPossible()) {
            leave();
            return;
        }
        Set<String> queues = queues(isShared);
        closeExcept(queues);
        for (String queue : queues) {
            sources.computeIfAbsent(queue, this::open).forEach(JobTaskSource::listen);
        }
        if (published != null) {
            published.renew(mayHaveAssignedTasks(published));
        }
    }

    private boolean mayHaveAssignedTasks(OfferPublisher.Offer published) {
        return sources.getOrDefault(published.queue(), List.of()).stream().anyMatch(JobTaskSource::mayHaveTasks);
    }

    /** Makes the next {@link #update} publish an offer, even if the job assigns no other tasks. */
    void offerToResidents() {
        hasResidents = true;
    }

    /** Returns whether this worker has an offer to the job. */
    boolean hasOffer() {
        return offer != null && offer.isPublished();
    }

    /** Records that the master has written the job's entry again, and has therefore forgotten all offers. */
    void onAnnounced() {
        if (offer != null) {
            offer.repeatSoon();
        }
    }

    /** Returns true once after the worker has stopped running the job's tasks, which suggests that the job has ended. */
    boolean hasJustRetired(UUID id) {
        boolean was = isActive;
        isActive = feed.jobs().known(id) != null;
        return was && !isActive;
    }

    private Set<String> queues(boolean isShared) {
        Set<String> queues = new HashSet<>();
        if (offer != null) {
            queues.add(offer.queue());
        }
        if (job.needs() != null) {
            queues.add(TaskQueues.OFFERED);
        } else if (isShared) {
            queues.add(TaskQueues.OPEN);
        }
        String own = job.trustsThisWorker() || job.hasQuorum() ? null : job.untrustedSubtaskQueue();
        if (own != null && !job.isForTrustedWorkersOnly()) {
            queues.add(own);
        }
        // A program's own workers are all trusted, so its master never has to repeat a task for them.
        boolean mayHaveReruns = job.needs() == null && !javas.get(0).admission().isProgramsOwn();
        if (mayHaveReruns || job.isForTrustedWorkersOnly()) {
            key().ifPresent(known -> queues.add(known.trustedQueue()));
        }
        return queues;
    }

    /** Returns the job's key if this worker has it, and otherwise requests it if possible. */
    private Optional<JobKey> key() {
        CompletableFuture<Optional<JobKey>> asked = key;
        if (asked == null || asked.isCompletedExceptionally()) {
            asked = job.key();
            key = asked;
            if (!asked.isDone()) {
                asked.thenRun(requestUpdate);
            }
        }
        return asked.exceptionally(failure -> Optional.empty()).getNow(Optional.empty());
    }

    private List<JobTaskSource> open(String queue) {
        List<JobTaskSource> opened = new ArrayList<>();
        for (TaskJdk java : offer == null ? javas : offer.javas()) {
            Query<QueuedTaskEntry> query = java.query(queue, feed.worker())
                    .map(all -> all.where("job").is(job.id()))
                    .orElse(null);
            if (query != null) {
                job.owner(); // verify the signature now, not while a slot is waiting
                boolean isOpenQueue = queue.equals(TaskQueues.OPEN);
                opened.add(new JobTaskSource(feed, client, job, java, query, isOpenQueue, shared.scheduler()));
            }
        }
        return opened;
    }

    private void closeExcept(Set<String> queues) {
        sources.forEach((queue, ofQueue) -> {
            if (!queues.contains(queue)) {
                ofQueue.forEach(JobTaskSource::close);
            }
        });
        sources.keySet().retainAll(queues);
    }

    /** Closes all sources of a job that has ended, and leaves no entry of it in the space. */
    void end() {
        closeExcept(Set.of());
        if (offer != null) {
            offer.remove();
        }
    }

    /** Closes all sources and withdraws the offer. */
    void leave() {
        closeExcept(Set.of());
        if (offer != null) {
            offer.withdraw();
        }
    }
}
