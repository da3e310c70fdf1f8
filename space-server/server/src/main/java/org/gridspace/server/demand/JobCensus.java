package org.gridspace.server.demand;

import java.util.List;
import org.gridspace.server.engine.EntryClassView.Row;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a space that call for workers, at one moment. Immutable.
 *
 * @param otherTasks the number of queued tasks that belong to none of the {@code jobs}
 * @param hasOtherJobs whether the space has more jobs than are listed
 * @param credits a sample of the credits that wait for a worker
 * @param hasStatus whether the space has the status of any job, running or finished
 */
record JobCensus(List<Job> jobs, int otherTasks, boolean hasOtherJobs, List<Row> credits, boolean hasStatus) {
    /**
     * The entries of one job.
     *
     * @param status null while the job is too young to have one
     * @param queued a sample of the tasks that no worker has leased
     * @param leased a sample of the other tasks
     * @param moreQueued the estimated number of queued tasks beyond the sample; {@code moreLeased} is similar
     */
    record Job(Row entry, @Nullable Row status, List<Row> queued, List<Row> leased, int moreQueued, int moreLeased) {}
}
