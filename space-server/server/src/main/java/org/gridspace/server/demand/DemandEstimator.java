package org.gridspace.server.demand;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.discovery.WorkerNeeds.Purpose;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskQueues;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.engine.EntryClassView.Row;
import org.jspecify.annotations.Nullable;

/** Computes how many slots of which workers a space could use. In doubt, it assumes more. Confined to one thread. */
final class DemandEstimator {

    private final @Nullable MemberCredentials credentials;
    private Map<ByteBuffer, JobProfile> profiles = Map.of();

    DemandEstimator(@Nullable MemberCredentials credentials) {
        this.credentials = credentials;
    }

    Map<WorkerNeeds, SlotCount> estimate(JobCensus census) {
        Map<WorkerNeeds, SlotCount> wanted = new HashMap<>();
        Map<ByteBuffer, JobProfile> current = new HashMap<>();
        for (JobCensus.Job job : census.jobs()) {
            ByteBuffer id = Objects.requireNonNull(job.entry().value("job"));
            JobProfile profile =
                    Objects.requireNonNullElseGet(profiles.get(id), () -> new JobProfile(job, credentials));
            current.put(id, profile);
            estimate(job, profile).forEach((needs, slots) -> wanted.merge(needs, slots, SlotCount::plus));
        }
        profiles = current;
        if (census.hasOtherJobs()) { // one of them may be waiting for offers
            wanted.put(WorkerNeeds.ANY, new SlotCount(census.otherTasks() + 1L, census.otherTasks() + 1L));
        } else if (census.otherTasks() > 0) { // their jobs have ended, so a worker only has to discard them
            wanted.put(WorkerNeeds.ANY, SlotCount.STANDBY);
        }
        for (List<Row> credits : groups(census.credits(), "owner").values()) {
            String user = FieldValues.text(credits.get(0), "owner");
            if (user != null) {
                wanted.put(WorkerNeeds.of(Purpose.CREDITS, "", JobProfile.word(user)), SlotCount.STANDBY);
            }
        }
        return wanted;
    }

    private static Map<WorkerNeeds, SlotCount> estimate(JobCensus.Job job, JobProfile profile) {
        Map<WorkerNeeds, SlotCount> wanted = new HashMap<>();
        if (profile.needsOffers()) {
            wanted.put(profile.needs(), ofAssignedTasks(job, profile.needs()));
            return wanted;
        }
        addTopLevel(job.queued(), true, profile, wanted);
        addTopLevel(job.leased(), false, profile, wanted);
        long waiting = waitingSubtasks(job) + job.moreQueued();
        long all = waiting + countSubtasks(job.leased()) + job.moreLeased();
        if (all > 0 || wanted.isEmpty()) {
            wanted.merge(profile.needs(), new SlotCount(Math.max(1, all), waiting), SlotCount::plus);
        }
        return wanted;
    }

    /**
     * A lender can write any fields into a subtask, so subtasks count with the needs of their job, and only while a
     * task runs that could be their parent.
     */
    private static long waitingSubtasks(JobCensus.Job job) {
        return job.leased().isEmpty() ? 0 : countSubtasks(job.queued());
    }

    private static void addTopLevel(
            List<Row> tasks, boolean wait, JobProfile profile, Map<WorkerNeeds, SlotCount> wanted) {
        List<Row> topLevel = tasks.stream().filter(task -> !isSubtask(task)).toList();
        for (List<Row> alike : groups(topLevel, "queue", "java").values()) {
            String queue = FieldValues.text(alike.get(0), "queue");
            int java = (int) FieldValues.number(alike.get(0), "java", Integer.MAX_VALUE);
            boolean mustBeTrusted = queue != null
                    && !queue.equals(TaskQueues.OPEN)
                    && !queue.startsWith(TaskQueues.ofUntrustedOwner(""))
                    && !TaskBatch.isContinuationQueue(queue);
            var slots = new SlotCount(alike.size(), wait ? alike.size() : 0);
            wanted.merge(profile.needs(java, mustBeTrusted), slots, SlotCount::plus);
        }
    }

    /**
     * Only the job's status tells how many tasks the master keeps. An assigned task waits until it is leased, because the
     * master moves it if another worker is idle.
     */
    private static SlotCount ofAssignedTasks(JobCensus.Job job, WorkerNeeds needs) {
        long sampled = (long) job.queued().size() + job.leased().size();
        long assigned = sampled - countSubtasks(job.queued()) - countSubtasks(job.leased());
        long more = (long) job.moreQueued() + job.moreLeased();
        Row status = job.status();
        long unseen = status == null ? needs.quorum() : unfinished(status) * needs.quorum() - assigned;
        long kept = unseen <= 0 ? 0 : Math.max(1, unseen - more); // the entries beyond the samples may be subtasks
        long each = needs.slotsPerTask();
        long unleased = job.queued().size() - countSubtasks(job.queued()) + (long) job.moreQueued();
        long waiting = kept + unleased + waitingSubtasks(job);
        return new SlotCount(Math.max(1, sampled + more + kept) * each, waiting * each);
    }

    private static long unfinished(Row status) {
        long unfinished = FieldValues.number(status, "submitted", Integer.MAX_VALUE);
        for (String outcome : List.of("returned", "failed", "cancelled")) {
            unfinished -= FieldValues.number(status, outcome, Integer.MAX_VALUE);
        }
        return unfinished;
    }

    private static int countSubtasks(List<Row> tasks) {
        return (int) tasks.stream().filter(DemandEstimator::isSubtask).count();
    }

    private static boolean isSubtask(Row task) {
        return task.value("subtask") != null;
    }

    /** Groups entries by the encoded values of some fields, so that each value is decoded only once. */
    private static Map<List<@Nullable ByteBuffer>, List<Row>> groups(List<Row> rows, String... fields) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> Arrays.stream(fields)
                        .<@Nullable ByteBuffer>map(row::value)
                        .toList()));
    }
}
