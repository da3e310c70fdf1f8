package org.gridspace.webui.model;

import java.util.List;
import java.util.stream.Stream;
import org.gridspace.client.RemoteSpace;
import org.gridspace.webui.timeline.Advice;
import org.gridspace.webui.timeline.JobFacts;
import org.gridspace.webui.timeline.JobTimelines;

/** Derives advice from the task timings of a job. Thread-safe. */
public record TimelineAdvisor(JobTimelines timelines) implements JobAdvisor {
    private static final JobVerdict CONSUMER = new JobVerdict(
            JobVerdict.CONSUMER,
            "ok",
            "The job belongs to a consumer, so it has no end.",
            "Each task is one attempt of an entry. The backlog is in the consumer's queue.",
            "");

    @Override
    public List<JobVerdict> advise(JobSummary job, RemoteSpace space) {
        Stream<JobVerdict> advice = timelines.advice(space, facts(job)).stream()
                .map(each -> new JobVerdict(each.kind(), "warn", each.says(), each.evidence(), each.remedy()));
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
    public static List<Advice> statements(JobSummary job) {
        return Stream.concat(Stream.of(job.verdict()), job.notes().stream())
                .map(verdict -> new Advice(verdict.cause(), verdict.says(), verdict.evidence(), verdict.remedy()))
                .toList();
    }
}
