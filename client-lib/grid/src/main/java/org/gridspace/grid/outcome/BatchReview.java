package org.gridspace.grid.outcome;

import java.util.List;
import java.util.Objects;
import org.gridspace.grid.naming.ElementDescriber;
import org.gridspace.grid.result.MapBatchResult;
import org.gridspace.grid.result.MapBatchResult.Part;
import org.gridspace.grid.state.BatchAttempt;
import org.gridspace.grid.state.FailureCauses;
import org.gridspace.grid.state.JobLifecycle;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.WorkNames;
import org.gridspace.job.ResultEntry;

/** Records the failures and the run time in the value that a batch has returned. Stateless. */
final class BatchReview {
    private BatchReview() {}

    /** Called before the batch's future is completed, while it still has its elements. */
    static void record(JobLifecycle job, TaskFuture<?> future, ResultEntry result, Object[] items) {
        BatchAttempt batch = future.attempt();
        WorkNames names = job.statistics().names();
        FailureCauses causes = job.statistics().failures();
        ElementDescriber describer = names.describer();
        MapBatchResult reply = MapBatchResult.parse(
                items, 0, batch == null ? Integer.MAX_VALUE : batch.count(), describer == null, false);
        if (reply == null) {
            return;
        }
        List<Part> failed =
                reply.parts().stream().filter(part -> part.failure() != null).toList();
        List<Integer> found = causes.addElements(
                future.task(),
                result,
                failed.stream()
                        .map(part -> Objects.requireNonNull(part.failure()))
                        .toList());
        if (batch == null) { // the program has submitted the batch through an executor of its own
            return;
        }
        for (int i = 0; i < failed.size(); i++) {
            names.onFailed(future, (int) failed.get(i).index(), found.get(i));
        }
        names.onBatchReturned(future, reply.ranNanos());
        boolean hasFailed = false;
        for (Part part : reply.parts()) {
            for (int i = 0; describer != null && i < part.values().size(); i++) {
                ElementDescriber.Failure failure =
                        describer.failureIn(part.values().get(i));
                if (failure != null) {
                    hasFailed = true;
                    job.elements().onFailureReturned();
                    names.onFailed(future, (int) part.index() + i, causes.addReturned(future.task(), result, failure));
                }
            }
        }
        if (hasFailed) {
            job.counters().failed();
            names.onFailureReturned(future.task());
        }
    }
}
