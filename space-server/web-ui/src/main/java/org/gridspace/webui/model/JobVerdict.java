package org.gridspace.webui.model;

import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.webui.diagnosis.WaitDiagnosis;

/**
 * A statement about a job: its state and the cause, followed by the remedy. Immutable.
 *
 * @param cause a stable identifier for programs, such as {@code no-worker-fits}
 * @param level {@code bad} if the job cannot proceed or has failed, {@code warn} if it needs attention, or {@code ok}
 * @param says one sentence that names the state and its cause
 * @param evidence the facts behind it; may be empty
 * @param remedy what would help; may be empty
 */
public record JobVerdict(String cause, String level, String says, String evidence, String remedy) {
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

    /** Bounds and sanitizes the texts, which quote other processes. */
    public JobVerdict {
        says = Texts.cleaned(says, DeathCertificate.MAX_LINE);
        evidence = Texts.cleaned(evidence, DeathCertificate.MAX_LINE);
        remedy = Texts.cleaned(remedy, DeathCertificate.MAX_LINE);
    }

    /** Returns whether the level is {@code bad} or {@code warn}. */
    public boolean needsAttention() {
        return !level.equals(WaitDiagnosis.OK);
    }

    /** Returns the evidence, followed by the remedy. */
    public String more() {
        return (evidence + " " + remedy).strip();
    }
}
