package org.gridspace.admin.timeline;

import java.util.List;
import java.util.function.Function;
import org.gridspace.admin.finding.Finding;
import org.gridspace.client.RemoteSpace;
import org.gridspace.job.JobDetails;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the task timings, failures and output of jobs. Entries are read on demand, each about once,
 * so an instance that nobody asks costs nothing. Methods block while they read, and throw a
 * {@link org.gridspace.failure.GridException} if the space does not respond. Thread-safe.
 *
 * <p>Advice is requested for many jobs and needs few bars, whereas the task stream is requested for few jobs and needs
 * many. Each therefore has its own cache, and together they hold at most 64 MiB.
 */
public final class JobTimelines {
    /** The number of bars of a viewed job above which the narrowest are merged. */
    static final int MAX_BARS = 150_000;

    private final TimelineCache listed = new TimelineCache(1_000, 24 << 20);
    private final TimelineCache viewed = new TimelineCache(MAX_BARS, 40 << 20);

    /** Returns the advice for a job, most important first; empty for a healthy job. */
    public List<Finding> advice(RemoteSpace space, JobFacts job) {
        return with(listed, space, job, timeline -> AdviceRules.apply(job, timeline));
    }

    /** Returns whether most tasks of a job have come from a consumer. */
    public boolean isOfConsumer(RemoteSpace space, JobFacts job) {
        return with(listed, space, job, timeline -> {
            JobDetails details = timeline.details();
            return details != null && details.submissions().isOfConsumer();
        });
    }

    /** Returns a part of the task stream. */
    public TaskStream stream(RemoteSpace space, JobFacts job, TaskStream.View view) {
        return with(viewed, space, job, timeline -> TaskStream.of(job, timeline, view));
    }

    /** Returns the statistics of a job's attempts. */
    public TimingSummary timings(RemoteSpace space, JobFacts job) {
        return with(viewed, space, job, timeline -> TimingSummary.of(job, timeline));
    }

    /** Returns a job's failures, grouped by cause. */
    public FailureList failures(RemoteSpace space, JobFacts job) {
        return with(listed, space, job, timeline -> FailureList.of(job, timeline));
    }

    /**
     * Returns the last lines that a job's tasks have printed.
     *
     * @param task the number of a task, or null for all tasks
     */
    public JobOutputTail output(RemoteSpace space, JobFacts job, @Nullable Integer task, int lines) {
        return JobOutputTail.read(space, job.job(), task, lines);
    }

    /**
     * Returns a job as a self-contained HTML page.
     *
     * @param statements the statements about the job's state and the advice, most important first
     */
    public byte[] report(RemoteSpace space, JobFacts job, List<Finding> statements) {
        return HtmlReport.of(
                job,
                statements,
                stream(space, job, HtmlReport.VIEW),
                timings(space, job),
                failures(space, job),
                output(space, job, null, HtmlReport.OUTPUT_LINES));
    }

    /** Returns a job's timeline in the JSON format of Chrome's tracing tools, which Perfetto opens. */
    public byte[] trace(RemoteSpace space, JobFacts job) {
        return with(viewed, space, job, timeline -> ChromeTrace.of(job, timeline));
    }

    private static <T> T with(TimelineCache cache, RemoteSpace space, JobFacts job, Function<JobTimeline, T> query) {
        return cache.with(new TimelineCache.Key(space.address().spaceId(), job.job()), reader -> {
            reader.refresh(space, job, System.nanoTime() / 1_000_000);
            return query.apply(reader.timeline());
        });
    }
}
