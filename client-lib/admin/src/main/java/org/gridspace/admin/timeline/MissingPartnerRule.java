package org.gridspace.admin.timeline;

import static org.gridspace.common.QuantityFormat.count;
import static org.gridspace.common.QuantityFormat.names;
import static org.gridspace.common.QuantityFormat.time;
import static org.gridspace.job.TaskTiming.STALL_MILLIS;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.job.TaskTiming;

/**
 * Finds a job whose running tasks all wait on shared state, while a task that they may need is queued or has been
 * interrupted. The reports do not show for whom a task waits, so the advice does not claim it. Stateless.
 */
final class MissingPartnerRule {
    private record Interruption(WorkerTimeline worker, TaskTiming attempt) {
        String describe(JobTimeline timeline) {
            return timeline.names().ofTask(attempt.task())
                    + (attempt.outcome() == TaskTiming.Outcome.GIVEN_BACK ? " was given back by" : " was lost with")
                    + " a worker on " + worker.machine();
        }
    }

    private MissingPartnerRule() {}

    static Optional<Finding> apply(JobFacts job, JobTimeline timeline) {
        List<String> stalled = job.isOpen() ? allStalled(timeline) : List.of();
        if (stalled.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> interruption = lastInterruption(timeline).map(last -> last.describe(timeline));
        String says = "Every running task is blocked on shared state";
        String evidence = "The workers report that " + names(stalled) + (stalled.size() == 1 ? " has" : " have")
                + " waited for at least " + time(STALL_MILLIS) + ", and that no task has finished in that time.";
        if (job.waiting() > 0) {
            return Optional.of(Advice.of(
                    Advice.PARTNER_MISSING,
                    says + ", and " + count(job.waiting(), "task is", "tasks are") + " still waiting for a worker"
                            + interruption.map(text -> " after " + text).orElse("") + ".",
                    evidence,
                    "Tasks that wait for each other must all run at the same time. Start or resume a worker, or give"
                            + " a worker more memory (--memory)."));
        }
        return interruption.map(
                text -> Advice.of(
                        Advice.PARTNER_MISSING,
                        says + " after " + text + ".",
                        evidence,
                        "A task that has changed shared state fails. Any other starts from its beginning or its last checkpoint,"
                                + " and may never meet its partners. If the tasks wait for each other, cancel the job and run it again."));
    }

    /** Names the running attempts if recent reports show that the whole job is stalled; otherwise returns none. */
    private static List<String> allStalled(JobTimeline timeline) {
        long since = timeline.nowMillis() - STALL_MILLIS;
        List<String> stalled = new ArrayList<>();
        for (WorkerTimeline worker : timeline.workers()) {
            if (worker.lastEnd > timeline.position(since)) {
                return List.of();
            }
            for (TaskTiming attempt : worker.isLost ? List.<TaskTiming>of() : worker.running.values()) {
                if (!attempt.isStalled() || worker.writtenMillis() < since) {
                    return List.of();
                }
                stalled.add((attempt.isSubtask() ? "a subtask of " : "")
                        + timeline.names().ofTask(attempt.task()) + " on " + worker.machine());
            }
        }
        return stalled;
    }

    private static Optional<Interruption> lastInterruption(JobTimeline timeline) {
        return timeline.workers().stream()
                .flatMap(worker -> (worker.isLost
                                ? worker.running.values().stream()
                                : Stream.ofNullable(worker.interrupted))
                        .map(attempt -> new Interruption(worker, attempt)))
                .max(Comparator.comparingLong(each -> each.attempt.endMicros()));
    }
}
