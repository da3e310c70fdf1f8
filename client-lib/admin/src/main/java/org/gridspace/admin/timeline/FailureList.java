package org.gridspace.admin.timeline;

import static org.gridspace.common.QuantityFormat.count;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.client.RemoteSpace;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.grid.naming.OwnFrames;
import org.gridspace.job.JobDetails;

/**
 * The failures of a job, grouped by exception class and place, largest group first. Immutable.
 *
 * @param notes sentences that say what is missing or cut off
 */
public record FailureList(List<Group> groups, List<String> notes) {
    /**
     * The failures with one cause. The message, the task and the stack trace belong to the first of them.
     *
     * @param names the labels of the first few; never empty
     */
    record Group(
            String cause,
            String message,
            long count,
            List<Integer> tasks,
            List<String> names,
            List<String> machines,
            String trace) {}

    /** Reads the failures of a job without its timings, and returns one line for each cause. */
    public static List<String> linesOf(RemoteSpace space, JobFacts job) {
        var timeline = new JobTimeline(0);
        TimelineReader.readDetails(space, job, timeline);
        return of(job, timeline).groups.stream()
                .map(group -> count(group.count, "failure", "failures") + " with " + group.cause + ", first in "
                        + String.join(", ", group.names))
                .toList();
    }

    static FailureList of(JobFacts job, JobTimeline timeline) {
        JobDetails details = timeline.details();
        if (details == null) {
            return new FailureList(
                    List.of(), job.failed() > 0 ? List.of("The causes of the failures are not available.") : List.of());
        }
        List<Group> groups = IntStream.range(0, details.failures().size())
                .mapToObj(position -> groupOf(details.failures().get(position), position, timeline.names()))
                .sorted(Comparator.comparingLong(Group::count).reversed())
                .toList();
        List<String> notes = new ArrayList<>();
        if (details.otherFailures() > 0) {
            notes.add("Only the first " + groups.size() + " causes are listed. "
                    + count(details.otherFailures(), "failure has", "failures have") + " other causes.");
        }
        if (groups.stream().mapToLong(Group::count).sum() > Math.max(0, job.failed())) {
            notes.add("The counts include attempts that were retried, and failed elements of map calls.");
        }
        if (details.failures().stream().anyMatch(JobDetails.FailureCause::isCut)) {
            notes.add("Long messages and stack traces are cut off.");
        }
        if (groups.stream().anyMatch(group -> group.machines.size() >= JobDetails.MAX_MACHINES)) {
            notes.add("At most " + JobDetails.MAX_MACHINES + " machines are named for each cause.");
        }
        return new FailureList(groups, notes);
    }

    private static Group groupOf(JobDetails.FailureCause cause, int position, JobNames names) {
        List<String> labels = names.ofCause(position);
        return new Group(
                cause.className(),
                cause.message(),
                cause.count(),
                List.of(cause.task()),
                labels.isEmpty() ? List.of(names.ofTask(cause.task())) : labels,
                cause.machines().stream().map(JobDetails.MachineCount::machine).toList(),
                OwnFrames.fold(cause.stackTrace()));
    }
}
