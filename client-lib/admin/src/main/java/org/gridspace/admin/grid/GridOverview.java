package org.gridspace.admin.grid;

import java.util.List;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.WorkerSummary;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.queue.ScheduleSummary;
import org.gridspace.admin.space.SpaceOverview;

/**
 * The jobs, workers and problems of a whole grid at one point in time. Immutable.
 *
 * @param now the time of this view, in milliseconds since the epoch by the console's clock
 * @param problems the current problems, most severe first
 * @param spaces the spaces, ordered by name
 * @param jobs the open jobs, oldest first, followed by the other jobs, latest first
 * @param workers the present workers, ordered by machine, followed by those that have recently gone
 */
public record GridOverview(
        long now, List<Finding> problems, List<Space> spaces, List<JobSummary> jobs, List<WorkerSummary> workers) {
    /** Copies the lists. */
    public GridOverview {
        problems = List.copyOf(problems);
        spaces = List.copyOf(spaces);
        jobs = List.copyOf(jobs);
        workers = List.copyOf(workers);
    }

    /** Returns whether a tracker has answered. Otherwise the workers are outdated or missing. */
    public boolean hasTracker() {
        return !problems.contains(GridProblems.NO_TRACKER);
    }

    /** Returns whether a space answers, but refuses the queries of this process. Its {@code awayMillis} is then above 0. */
    public boolean refuses(Space space) {
        return problems.stream()
                .anyMatch(each -> each.refusesInspection() && each.space().equals(space.name()));
    }

    /**
     * A space of the grid.
     *
     * @param name the name of the space
     * @param awayMillis how long the space has not been responding, in which case its jobs are stale; 0 if it responds
     * @param entries the number of its entries, or {@value #NOT_POLLED} for a space without jobs that is not polled
     * @param openJobs the number of its open jobs
     * @param loading whether its answer is pending and not late yet, although {@code awayMillis} is above 0
     * @param doubts as in {@link SpaceOverview#doubts}
     * @param queues up to {@value #MAX_QUEUES} of {@link SpaceOverview#queues}, as of {@code answeredMillis}
     * @param moreQueues the number of queues that this list leaves out
     * @param schedules as in {@link SpaceOverview#schedules}
     * @param answeredMillis the time of day of its last complete answer, or 0 if there has been none
     * @param missing whether it neither responds nor is registered, so that it can be dismissed
     */
    public record Space(
            String name,
            long awayMillis,
            long entries,
            int openJobs,
            boolean loading,
            List<Finding> doubts,
            List<QueueSummary> queues,
            int moreQueues,
            List<ScheduleSummary> schedules,
            long answeredMillis,
            boolean missing) {
        static final int MAX_QUEUES = 100;

        /** The number of entries of a space about which only its registration is known. */
        public static final long NOT_POLLED = -1;

        /** Describes a space without telling anything about its contents. */
        public static Space withoutFigures(String name, long awayMillis, long entries, boolean loading) {
            return new Space(name, awayMillis, entries, 0, loading, List.of(), List.of(), 0, List.of(), 0, false);
        }
    }
}
