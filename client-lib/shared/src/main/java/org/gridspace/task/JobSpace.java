package org.gridspace.task;

import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A running task's way to the grid: the entries of its own job, in the space that the task came from. Everything goes through the
 * task's worker; the task needs and gets no network. Belongs to one task: when that has ended, every call throws {@link
 * JobSpaceException}, whatever waits is withdrawn and open transactions are aborted.
 *
 * <p>The worker takes at most 2,000 requests and 16 MiB a second from a task, with a burst of one second's worth; beyond that calls
 * take longer. Thread-safe.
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
public interface JobSpace extends JobOperations {
    /**
     * The space of the task that is running in this process.
     *
     * @throws IllegalStateException if no task is running here that came from a grid: as in a plain JVM
     */
    static JobSpace current() {
        return TaskHost.current();
    }

    /** The job that the task belongs to. */
    UUID jobId();

    /** The task's number within its job, 0 or more. The same when it is run again. */
    int taskNumber();

    /**
     * Begins a transaction: what is written in it is seen by others when it is committed, and what is taken goes back if it isn't.
     *
     * @param lease when the space aborts it if nothing was heard, more than 0; cut to what the space grants
     */
    JobTransaction begin(Duration lease);

    /**
     * A lock that excludes this job's tasks from one another, by its name.
     *
     * <pre>{@code
     * Lock lock = JobSpace.current().lock("scene");
     * lock.lock();
     * try { … } finally { lock.unlock(); }
     * }</pre>
     *
     * @param name 1 to 200 characters
     */
    JobLock lock(String name);

    /**
     * A value that this job's tasks share, by its name: {@code JobSpace.current().shared("hits", 0).update(hits -> hits + 1)}.
     *
     * @param name 1 to 200 characters
     * @param initial its value until somebody changes it; all tasks should say the same
     */
    <T> Shared<T> shared(String name, T initial);

    /**
     * Has a part of this task run by whichever worker has a place for it, or by this task itself when it asks for the result and nobody has begun. So
     * tasks may divide themselves as deeply as they like, on however few workers:
     *
     * <pre>{@code
     * static long fib(int n) throws Exception {
     *     if (n < 20) return plainFib(n);
     *     Subtask<Long> one = JobSpace.current().submit(() -> fib(n - 1));
     *     return fib(n - 2) + one.get();
     * }
     * }</pre>
     *
     * <p>A subtask works on a copy of what it captured, with the job's code, and at least once; its result counts once. It ends with this task at the
     * latest: whatever nobody has asked for is stopped then. Progress and checkpoints are those of the master's task that it is a part of. A limit
     * that it runs into where it is run by this task is the end of this task, too.
     *
     * @param task by Java serialization at most 7 MiB
     * @throws IllegalArgumentException if it can't be serialized, or is larger
     */
    <T extends @Nullable Object> Subtask<T> submit(GridCallable<T> task);

    /**
     * An input of the job, by the name that its master gave it: a file, or a folder, that can be read as long as this task runs. The first task of a worker that asks for it waits until it's there; the
     * time counts as the task's.
     *
     * <pre>{@code
     * Path terrain = JobSpace.current().input("terrain");
     * try (FileChannel file = FileChannel.open(terrain)) {
     *     ByteBuffer heights = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());    // outside of the heap
     * }
     * }</pre>
     *
     * @throws JobSpaceException if the job has no such input, or its worker can't get it
     */
    default Path input(String name) {
        throw new JobSpaceException(
                JobSpaceException.Reason.REFUSED, JobSpaceException.Happened.NO, "there are no inputs here", null);
    }

    /**
     * Says how far the task is, in place of what it said before: a {@link TaskProgress} that the master can read.
     *
     * @param fraction from 0 to 1
     * @param note a few words, at most 1,000 characters
     * @throws IllegalArgumentException if they are out of these bounds
     */
    void progress(double fraction, String note);

    /**
     * Keeps a state in place of the last one, in one step: a {@link TaskCheckpoint}. When the task has to be run again, maybe by
     * another worker, it finds the last state by {@link #restore}.
     *
     * @param state by Java serialization at most 7 MiB
     * @throws IllegalArgumentException if it can't be serialized, or is larger
     */
    void checkpoint(Serializable state);

    /**
     * The state that this task, or an attempt at it before, kept last.
     *
     * @return empty if there is none
     * @throws JobSpaceException if there is one that can't be read: it is of a class that isn't there
     */
    <T extends Serializable> Optional<T> restore();
}
