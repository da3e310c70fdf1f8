package org.gridspace.viewer.timeline;

import static org.gridspace.viewer.diagnosis.QuantityFormat.count;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.job.JobDetails;
import org.jspecify.annotations.Nullable;

/**
 * The failures of a job, grouped by exception class and place, largest group first. Immutable.
 *
 * @param notes sentences that say what is missing or cut off
 */
public record FailureList(List<Group> groups, List<String> notes) {
    /** The failures with one cause. The message, the task and the stack trace belong to the first of them. */
    record Group(String cause, String message, long count, List<Integer> tasks, List<String> machines, String trace) {}

    static FailureList of(JobFacts job, @Nullable JobDetails details) {
        if (details == null) {
            return new FailureList(
                    List.of(), job.failed() > 0 ? List.of("The causes of the failures are not available.") : List.of());
        }
        List<Group> groups = details.failures().stream()
                .map(cause -> new Group(
                        cause.className(),
                        cause.message(),
                        cause.count(),
                        List.of(cause.task()),
                        cause.machines().stream()
                                .map(JobDetails.MachineCount::machine)
                                .toList(),
                        cause.stackTrace()))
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
}
