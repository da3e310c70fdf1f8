package org.gridspace.task;

import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Gives a running task access to the grid, in particular to the entries of its own job in the space that the task came
 * from. All requests go through the task's worker, so the task neither needs nor gets network access.
 *
 * <p>An instance belongs to one task. When that task ends, pending calls are cancelled, open transactions are aborted,
 * and every later call throws {@link JobSpaceException}.
 *
 * <p>The worker accepts at most 2,000 requests and 16 MiB per second from a task, and allows a burst of one second's
 * quota. Calls above that rate are delayed. Thread-safe.
 *
 * <pre>{@code
 * pool.submit(() -> {
 *     JobSpace space = JobSpace.current();
 *     for (int done = space.<Integer>restore().orElse(0); done < 100; done++) {
 *         step(done);
 *         space.checkpoint(done + 1);
 *         space.progress((done + 1) / 100.0, "step " + done);
 *     }
 * });
 * }</pre>
 */
@PublicApi
public interface JobSpace extends JobOperations {
    /**
     * Returns the {@code JobSpace} of the task that is running in this process.
     *
     * @throws IllegalStateException if no grid task is running in this process, for example in an ordinary JVM
     */
    static JobSpace current() {
        return TaskHost.current();
    }

    /** Returns the ID of the job that the task belongs to. */
    UUID jobId();

    /**
     * Returns the task's number within its job, which is zero or more. The number stays the same if the task is run
     * again.
     */
    int taskNumber();

    /**
     * Starts a transaction. Entries written in the transaction become visible to others when it is committed. Entries
     * taken in it are restored if it is not committed.
     *
     * @param lease the time after which the space aborts the transaction if it is still open; must be positive. The
     *     space may grant a shorter lease
     * @return the new transaction
     */
    JobTransaction begin(Duration lease);

    /**
     * Returns the named lock, which provides mutual exclusion among the tasks of this job.
     *
     * <pre>{@code
     * Lock lock = JobSpace.current().lock("scene");
     * lock.lock();
     * try { … } finally { lock.unlock(); }
     * }</pre>
     *
     * @param name the name of the lock, 1 to 200 characters
     */
    JobLock lock(String name);

    /**
     * Returns a named value that all tasks of this job share. For example: {@code JobSpace.current().shared("hits",
     * 0).update(hits -> hits + 1)}.
     *
     * @param name the name of the value, 1 to 200 characters
     * @param initial the value until a task changes it; all tasks should pass the same initial value
     */
    <T> Shared<T> shared(String name, T initial);

    /**
     * Submits a subtask. Any worker with a free slot may run it. If no worker has started it when this task asks for
     * the result, this task runs the subtask itself. Tasks can therefore divide their work to any depth, even with few
     * workers:
     *
     * <pre>{@code
     * static long fib(int n) throws Exception {
     *     if (n < 20) return plainFib(n);
     *     Subtask<Long> one = JobSpace.current().submit(() -> fib(n - 1));
     *     return fib(n - 2) + one.get();
     * }
     * }</pre>
     *
     * <p>A subtask uses the job's code and works on a copy of the values that it captured. It runs at least once, but
     * only one result is used. Subtasks whose results have not been requested are stopped when this task ends.
     *
     * <p>A subtask shares the progress and the checkpoint of the top-level task that the master submitted. If this task
     * runs the subtask itself and the subtask exceeds a limit, this task fails too.
     *
     * @param task the subtask; its Java serialization must not exceed 7 MiB
     * @return a handle for getting the result
     * @throws IllegalArgumentException if the subtask cannot be serialized or is too large
     */
    <T extends @Nullable Object> Subtask<T> submit(GridCallable<T> task);

    /**
     * Returns the path of one of the job's inputs. An input is a file or directory, which is readable while this task
     * runs. The first task on a worker that requests an input waits until the worker has fetched it. The wait counts
     * toward the task's running time.
     *
     * <pre>{@code
     * Path terrain = JobSpace.current().input("terrain");
     * try (FileChannel file = FileChannel.open(terrain)) {
     *     ByteBuffer heights = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());    // outside the Java heap
     * }
     * }</pre>
     *
     * @param name the name that the master gave the input
     * @throws JobSpaceException if the job has no such input or the worker cannot fetch it
     */
    default Path input(String name) {
        throw new JobSpaceException(
                JobSpaceException.Reason.REFUSED,
                JobSpaceException.Happened.NO,
                "this JobSpace does not support job inputs",
                null);
    }

    /**
     * Reports the task's progress, replacing the previous report. The master can read it as a {@link TaskProgress}
     * entry.
     *
     * @param fraction the completed fraction of the work, from 0 to 1
     * @param note a short description of at most 1,000 characters
     * @throws IllegalArgumentException if an argument is outside these limits
     */
    void progress(double fraction, String note);

    /**
     * Saves the task's state as a {@link TaskCheckpoint} entry, atomically replacing the previous checkpoint. If the
     * task is run again, possibly on another worker, it can get the last saved state from {@link #restore}.
     *
     * @param state the state to save; its Java serialization must not exceed 7 MiB
     * @throws IllegalArgumentException if the state cannot be serialized or is too large
     */
    void checkpoint(Serializable state);

    /**
     * Returns the state that this task, or an earlier attempt of it, last saved with {@link #checkpoint}.
     *
     * @return the state, or an empty {@code Optional} if there is no checkpoint, or if it comes from an untrusted worker and contains a class that the job does not accept
     * @throws JobSpaceException if a checkpoint exists but cannot be read, for example because its class is missing
     */
    <T extends Serializable> Optional<T> restore();
}
