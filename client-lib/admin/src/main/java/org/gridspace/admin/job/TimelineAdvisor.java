package org.gridspace.admin.job;

import static org.gridspace.common.QuantityFormat.count;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.timeline.Advice;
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
    public List<Finding> advise(JobSummary job, RemoteSpace space, CommandHints commands) {
        Stream<Finding> advice = timelines.advice(space, facts(job)).stream();
        return Stream.concat(
                        advice,
                        ofConsumer(job, commands).filter(_ -> timelines.isOfConsumer(space, facts(job))).stream())
                .toList();
    }

    /** Returns what there is to say about a job if it belongs to a consumer. */
    static Optional<Finding> ofConsumer(JobSummary job, CommandHints commands) {
        if (job.isOpen() || job.failed() <= 0) {
            return job.isOpen() ? Optional.of(CONSUMER) : Optional.empty();
        }
        return Optional.of(Finding.sanitized(
                Advice.FAILED_ATTEMPTS,
                Finding.WARN,
                "The consumer has stopped, and " + count(job.failed()) + " of "
                        + count(job.submitted(), "attempt", "attempts") + " failed.",
                "A failed entry stays in its space until an attempt succeeds, and is dead after its last attempt.",
                "Run " + commands.forSpace("dead")
                        + " to see which entries are dead, and why. Its option --revive makes them ready again."));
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
