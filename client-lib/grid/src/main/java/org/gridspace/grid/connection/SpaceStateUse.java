package org.gridspace.grid.connection;

import java.util.concurrent.RejectedExecutionException;
import org.gridspace.client.SpaceClient;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.state.JobContext;

/**
 * Tracks whether a job depends on state in its space: shared objects, locks or entries. The master has no copy of that
 * state, so such a job could compute a wrong result after the space has lost it. Thread-safe.
 */
public final class SpaceStateUse {
    private final JobContext job;
    private final boolean wasReachable;
    private volatile boolean hasStatefulTask;

    /** Whether such a task may have reached the space, rather than waiting for the end of an outage. */
    private volatile boolean hasSentStatefulTask;

    /** Whether the program may have written entries for this job to a space that has been replaced. */
    private volatile boolean mayHaveLostEntries;

    public SpaceStateUse(JobContext job, SpaceClient client) {
        this.job = job;
        this.wasReachable = client.isConnected();
    }

    /**
     * Records a task that uses such state.
     *
     * @throws RejectedExecutionException if the task may need entries that are lost
     */
    public void onStatefulTask() {
        hasStatefulTask = true;
        if (mayHaveLostEntries) {
            GridUnavailable why = lost("was restarted");
            throw new RejectedExecutionException(why.getMessage(), why);
        }
        if (!job.outage().isOngoing()) {
            hasSentStatefulTask = true;
        }
    }

    /** Records that the tasks that have waited during an outage are about to be sent. */
    public void onOutageEnded() {
        if (hasStatefulTask) {
            hasSentStatefulTask = true;
        }
    }

    /**
     * Checks that the job can continue although its entry is not in the space.
     *
     * @param previous the connection that the job has used so far
     * @param usesHeap whether the job's heap of shared objects has been created
     * @throws GridUnavailable if the job cannot continue
     */
    public void requireNothingLost(JobConnection previous, boolean isNewSpace, boolean usesHeap) {
        if (isNewSpace && wasReachable && job.grid().space().wasExposed(previous.client())) {
            mayHaveLostEntries = true;
        }
        boolean hasRun = previous.hasWrittenJobEntry();
        if (usesHeap && (isNewSpace || hasRun)
                || hasSentStatefulTask && hasRun
                || hasStatefulTask && mayHaveLostEntries) {
            throw lost(isNewSpace ? "was restarted" : "has not heard from this program within the job's lease");
        }
    }

    /** Returns the exception for a job whose state is lost, given what has happened to the space. */
    public GridUnavailable lost(String event) {
        return new GridUnavailable("job " + job.name() + " cannot continue: the space "
                + job.grid().client().address().name() + " " + event
                + ", and the shared objects, locks or entries that the job used are lost"
                + "; run the job again, preferably on a space that is stored on disk");
    }
}
