package org.gridspace.admin.job;

import java.util.List;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.timeline.JobFacts;
import org.gridspace.admin.timeline.JobTimelines;
import org.gridspace.client.RemoteSpace;

/** Derives advice from the task timings of a job. Thread-safe. */
public record TimelineAdvisor(JobTimelines timelines) implements JobAdvisor {
    private static final Finding CONSUMER = Finding.sanitized(
            JobCauses.CONSUMER,
            Finding.OK,
            "The job belongs to a consumer, so it has no end.",
            "Each task is one attempt of an entry. The backlog is in the consumer's queue.",
            "");

    @Override
    public List<Finding> advise(JobSummary job, RemoteSpace space) {
        Stream<Finding> advice = timelines.advice(space, facts(job)).stream();
        boolean isConsuming = job.isOpen() && timelines.isOfConsumer(space, facts(job));
        return Stream.concat(advice, isConsuming ? Stream.of(CONSUMER) : Stream.of())
                .toList();
    }

    /** Returns the part of a summary that the analysis of timings needs. */
    public static JobFacts facts(JobSummary job) {
        return new JobFacts(
                job.job(),
                job.name(),
                job.isOpen(),
                job.sinceMillis(),
                job.forMillis(),
                job.submitted(),
                job.returned(),
                job.failed(),
                job.cancelled(),
                job.waiting(),
                job.slots(),
                job.elements());
    }

    /** Returns a job's verdict and notes in the form that a report needs. */
    public static List<Finding> statements(JobSummary job) {
        return Stream.concat(Stream.of(job.verdict()), job.notes().stream()).toList();
    }
}
