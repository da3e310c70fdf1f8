package org.gridspace.admin.job;

import org.gridspace.admin.finding.Finding;

/** The {@linkplain Finding#cause causes} of the statements about the state of a job. */
public final class JobCauses {
    /** The job is making progress, or has no task at the moment. */
    public static final String RUNNING = "running";

    /** The job runs a consumer's handler, so it has no end. This statement is never a job's first. */
    public static final String CONSUMER = "consumer";

    /** No worker can run the job's tasks. */
    public static final String NO_WORKER_FITS = "no-worker-fits";

    /** Each suitable worker is paused, declines the job or is not connected to its space. */
    public static final String WORKERS_PAUSED = "workers-paused";

    /** The program that submitted the job has exited or lost its connection. */
    public static final String MASTER_GONE = "master-gone";

    /** The program that submitted the job is connected, but has stopped taking results. */
    public static final String MASTER_SILENT = "master-silent";

    /** The suitable workers are running the tasks of another owner. */
    public static final String BEHIND_OWNER = "behind-owner";

    /** The suitable workers are running jobs of the same owner that have a higher priority. */
    public static final String BEHIND_PRIORITY = "behind-priority";

    /** The suitable workers are running other jobs. */
    public static final String BEHIND_JOBS = "behind-jobs";

    /** Tasks are queued and none is running, and the data does not show why. */
    public static final String WAITING = "waiting";

    /** The job's space does not respond, so its state is unknown. */
    public static final String SPACE_UNREACHABLE = "space-unreachable";

    /** The job is over, and all of its tasks have returned a result. */
    public static final String FINISHED = "finished";

    /** The job is over, and tasks have failed. */
    public static final String FAILED = "failed";

    /** The job is over, and tasks were cancelled. */
    public static final String CANCELLED = "cancelled";

    private JobCauses() {}
}
