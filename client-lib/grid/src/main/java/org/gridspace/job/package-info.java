/**
 * Defines the entries through which masters and workers communicate in a space, and the proof of who owns a job.
 *
 * <p>A master writes one {@link org.gridspace.job.JobEntry}, its code as {@link org.gridspace.job.CodeEntry} chunks,
 * and one {@link org.gridspace.job.QueuedTaskEntry} per task. A worker takes a task under a task lease, which is a
 * transaction that the worker's heartbeat renews. It commits that transaction together with one
 * {@link org.gridspace.job.TaskResultEntry}, so removing the task and writing the result are atomic. The master takes the
 * results and accepts one for each task number.
 *
 * <p><b>Leases.</b> Everything that a master writes is leased, so nothing outlives the master. The job entry and the
 * code are renewed after a third of {@link org.gridspace.job.JobEntry#leaseMillis}. The job entry shows that the job is
 * alive: a worker that finds a task whose job has no entry removes the task without running it. The leases of task
 * entries grow with the number of tasks ({@link org.gridspace.job.TaskLease}). Renewing them therefore costs at most
 * several hundred small requests per second for any number of tasks, and tasks that finish early in their lease are
 * never renewed.
 *
 * <p><b>Output.</b> A master that wants the output of its tasks writes a {@link org.gridspace.job.ControlEntry}, which
 * a worker reads when a task of the job first prints something. Output is sent as {@link org.gridspace.job.OutputEntry}
 * entries. Long tasks send them while they run; the remaining output is written atomically with the result, and ahead
 * of it. Tasks that print nothing cause no overhead.
 *
 * <p><b>Cancellation.</b> The master withdraws a task that no worker holds by taking it. For a running task, the master
 * writes a {@link org.gridspace.job.ControlEntry} that names the task. A worker starts waiting for exactly that entry
 * once the task has run for a while, so short tasks cause no overhead and no worker has to replay a history of
 * commands. A worker detects the end of a job by the absence of the job entry, which it checks with each heartbeat
 * while it holds anything of that job.
 *
 * <p><b>Inspection.</b> A job that runs for more than a moment writes its status as a
 * {@link org.gridspace.job.StatusEntry}, and the output of its tasks as {@link org.gridspace.job.LogEntry} entries.
 * The master adds a {@link org.gridspace.job.JobDetailsEntry}, and workers add {@link org.gridspace.job.TimingEntry}
 * entries. All stay in the space for some time after the job has finished. The master also waits for a
 * {@link org.gridspace.job.ControlEntry} that cancels the whole job.
 *
 * <p><b>Fair shares and assignments.</b> {@code docs/internals/scheduling.md} describes the entries with which a job
 * declares its owner and its requirements.
 *
 * <p>The entries are plain values and are not thread-safe; {@link org.gridspace.job.OwnerSecret} is thread-safe. This
 * package imports Jini's {@code Entry}, {@code keys}, {@code disk}, {@code failure}, {@code wire} and the JDK.
 */
@NullMarked
package org.gridspace.job;

import org.jspecify.annotations.NullMarked;
