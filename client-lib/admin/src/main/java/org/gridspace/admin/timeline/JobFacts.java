package org.gridspace.admin.timeline;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a job, apart from its task timings. The counts are the master's; unknown values are -1. Immutable.
 *
 * @param job the job ID
 * @param name the display name
 * @param isOpen whether the job may still have work to do
 * @param sinceMillis when the job started, by its master's clock. A space's clock is late after its host was frozen
 * @param forMillis how long the job has run
 * @param submitted the number of submitted tasks
 * @param returned the number of tasks that returned a result
 * @param failed the number of failed tasks
 * @param cancelled the number of cancelled or withdrawn tasks
 * @param waiting the number of tasks that no worker has leased
 * @param slots the number of slots of the registered workers that could run the job's tasks
 * @param elements null if the job has reported no mapping
 */
public record JobFacts(
        UUID job,
        String name,
        boolean isOpen,
        long sinceMillis,
        long forMillis,
        int submitted,
        int returned,
        int failed,
        int cancelled,
        int waiting,
        int slots,
        @Nullable WorkCounts elements) {
    /** Returns a file name for the job that consists only of letters, digits, hyphens and underscores. */
    public String fileName() {
        String plain = name.replaceAll("[^A-Za-z0-9_]+", "-").replaceAll("^-|-$", "");
        return (plain.isEmpty() ? "job" : plain) + "-" + job.toString().substring(0, 8);
    }
}
