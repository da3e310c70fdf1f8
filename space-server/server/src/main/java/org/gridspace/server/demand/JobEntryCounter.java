package org.gridspace.server.demand;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.server.engine.EntryClassView;
import org.gridspace.server.engine.EntryClassView.Row;
import org.gridspace.server.engine.SpaceEngine;
import org.jspecify.annotations.Nullable;

/**
 * Takes a {@link JobCensus} in a time that does not depend on the length of the queues. Confined to the space's thread.
 */
final class JobEntryCounter {
    static final int MAX_JOBS = 256;

    private static final int MAX_TASKS_PER_JOB = 256;
    private static final int MAX_TASKS = 2_048;
    private static final int MAX_CREDITS = 256;
    private static final String JOB = "job";

    private final EntryClassView jobs;
    private final EntryClassView tasks;

    private final EntryClassView statuses;
    private final EntryClassView credits;

    JobEntryCounter(SpaceEngine engine) {
        jobs = view(engine, "JobSpecEntry");
        tasks = view(engine, "QueuedTaskEntry");

        statuses = view(engine, "StatusEntry");
        credits = view(engine, "ThanksEntry");
    }

    /** The names of entry classes never change. A space without jobs need not load the classes. */
    private static EntryClassView view(SpaceEngine engine, String simpleName) {
        return new EntryClassView(engine, Set.of("org.gridspace.job.".concat(simpleName)));
    }

    /** Returns a number that changes whenever the next census might differ from the last. */
    long version() {
        return ((jobs.version() * 31 + tasks.version()) * 31 + statuses.version()) * 31 + credits.version();
    }

    int jobCount() {
        return jobs.visibleCount();
    }

    int queuedCount() {
        return tasks.visibleCount();
    }

    JobCensus census() {
        Map<ByteBuffer, Row> byId = new LinkedHashMap<>();
        for (Row entry : jobs.visible(MAX_JOBS)) {
            ByteBuffer id = entry.value(JOB);
            if (id != null) {
                byId.put(id, entry);
            }
        }
        int most = Math.min(MAX_TASKS_PER_JOB, MAX_TASKS / Math.max(1, byId.size()));
        var queued = new Samples(tasks.visibleCount(), most);
        var leased = new Samples(tasks.heldCount(), most);
        for (ByteBuffer id : byId.keySet()) {
            queued.add(tasks.visible(JOB, id, most));
            leased.add(tasks.held(JOB, id, most));
        }
        List<JobCensus.Job> counted = new ArrayList<>();
        for (Map.Entry<ByteBuffer, Row> job : byId.entrySet()) {
            int i = counted.size();
            counted.add(new JobCensus.Job(
                    job.getValue(),
                    newest(statuses, job.getKey()),
                    queued.byJob.get(i),
                    leased.byJob.get(i),
                    queued.more(i),
                    leased.more(i)));
        }
        boolean hasOtherJobs = jobs.visibleCount() > MAX_JOBS;
        return new JobCensus(
                counted,
                queued.fullSamples == 0 || hasOtherJobs ? queued.unseen : 0,
                hasOtherJobs,
                credits.visible(MAX_CREDITS),
                statuses.visibleCount() > 0);
    }

    /** A master writes the new version of an entry before it removes the old one. */
    private static @Nullable Row newest(EntryClassView entries, ByteBuffer job) {
        List<Row> found = entries.visible(JOB, job, 4);
        return found.isEmpty() ? null : found.get(found.size() - 1);
    }

    /** The samples of all jobs. The tasks outside them are divided equally among the jobs whose samples are full. */
    private static final class Samples {
        final List<List<Row>> byJob = new ArrayList<>();
        final int most;
        int unseen;
        int fullSamples;

        Samples(int total, int most) {
            this.unseen = total;
            this.most = most;
        }

        void add(List<Row> sample) {
            byJob.add(sample);
            unseen -= sample.size();
            fullSamples += sample.size() == most ? 1 : 0;
        }

        int more(int job) {
            return byJob.get(job).size() == most ? (unseen + fullSamples - 1) / fullSamples : 0;
        }
    }
}
