package org.gridspace.grid;

import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/**
 * A job's life at its master: whether it takes tasks, which are unfinished, and when it is over. A task is unfinished from its submission until
 * its one result is here, it is withdrawn, or the space is lost. Thread-safe.
 */
final class JobLife {
    /** As many tasks may be unfinished, so that a master that submits faster than its grid works has bounded memory, and others have room. */
    static final int MOST_UNFINISHED = 10_000;

    private enum State {
        OPEN,
        SHUT,
        LEAVING,
        ENDED
    }

    private final String name;
    private final Runnable farewell;
    private final JobTally tally = new JobTally();
    private final ConcurrentHashMap<Integer, SubmittedTask> unfinished = new ConcurrentHashMap<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final Condition room = lock.newCondition();
    private State state = State.OPEN; // guarded by lock
    private int admitted; // guarded by lock: tasks that haven't ended, a little longer than they are in unfinished
    private int nextNumber; // guarded by lock
    private @Nullable GridException broken; // guarded by lock
    private String reason = ""; // guarded by lock

    /** @param farewell called once, when the job takes no more tasks and all have ended; whoever it is calls {@link #ended} in the end */
    JobLife(String name, Runnable farewell) {
        this.name = name;
        this.farewell = farewell;
    }

    /** @throws RejectedExecutionException after {@link #shutdown} or {@link #breakOff} */
    void requireOpen() {
        lock.lock();
        try {
            if (broken != null) {
                throw new RejectedExecutionException(broken.getMessage(), broken);
            }
            if (state != State.OPEN) {
                throw new RejectedExecutionException("job " + name + " takes no more tasks: " + reason);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * A task is submitted and gets its number, as soon as fewer than {@value #MOST_UNFINISHED} are unfinished. Throws as {@link #requireOpen}; and
     * if the thread is interrupted while it waits, which it stays.
     */
    SubmittedTask admit(TaskFuture<?> future) {
        lock.lock();
        try {
            requireOpen();
            while (admitted >= MOST_UNFINISHED) {
                room.await();
                requireOpen();
            }
            var submitted = new SubmittedTask(nextNumber++, future);
            admitted++;
            tally.submitted();
            unfinished.put(submitted.number(), submitted);
            return submitted;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException("interrupted while " + MOST_UNFINISHED + " tasks were unfinished", e);
        } finally {
            lock.unlock();
        }
    }

    /** What has become of its tasks. */
    JobTally tally() {
        return tally;
    }

    /** The unfinished tasks, as they are at each look. */
    Collection<SubmittedTask> unfinished() {
        return unfinished.values();
    }

    /** The future of that task, unless its result is here. */
    @Nullable
    TaskFuture<?> future(int number) {
        SubmittedTask submitted = unfinished.get(number);
        return submitted == null ? null : submitted.future();
    }

    boolean isUnfinished(SubmittedTask submitted) {
        return unfinished.containsKey(submitted.number());
    }

    /** The result of this task is here: answers whose it is, once, and then {@link #end} is due. Null for any further one. */
    @Nullable
    SubmittedTask finish(int number) {
        return unfinished.remove(number);
    }

    /** There will be no result, and the future says why; nothing happens if the task is finished. */
    void fail(SubmittedTask submitted, GridException why) {
        if (unfinished.remove(submitted.number(), submitted)) {
            tally.failed();
            submitted.future().fail(why);
            end(submitted);
        }
    }

    /** The task isn't in the space, and nobody waits for it; nothing happens if it is finished. */
    void drop(SubmittedTask submitted) {
        if (unfinished.remove(submitted.number(), submitted)) {
            tally.cancelled();
            end(submitted);
        }
    }

    /** The future of a task that was {@linkplain #finish finished} is done. */
    void end(SubmittedTask submitted) {
        submitted.end();
        lock.lock();
        try {
            admitted--;
            room.signal();
        } finally {
            lock.unlock();
        }
        leaveIfDone();
    }

    /** Nothing of the job can come any more: the space is lost for good, or lacks what the job needs there. */
    void breakOff(GridException why) {
        lock.lock();
        try {
            if (broken != null || state == State.ENDED) {
                return;
            }
            broken = why;
            room.signalAll();
        } finally {
            lock.unlock();
        }
        unfinished.values().forEach(submitted -> fail(submitted, why));
    }

    /** Takes no further tasks. */
    void shutdown() {
        shutdown("it is shut down");
    }

    /** Takes no further tasks, and tells whoever submits one why. */
    void shutdown(String why) {
        lock.lock();
        try {
            if (state == State.OPEN) {
                state = State.SHUT;
                reason = why;
                room.signalAll();
            }
        } finally {
            lock.unlock();
        }
        leaveIfDone();
    }

    private void leaveIfDone() {
        lock.lock();
        try {
            if (state != State.SHUT || admitted > 0) {
                return;
            }
            state = State.LEAVING;
        } finally {
            lock.unlock();
        }
        farewell.run();
    }

    /** Nothing of the job is left. */
    void ended() {
        lock.lock();
        try {
            state = State.ENDED;
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    boolean isShutdown() {
        lock.lock();
        try {
            return state != State.OPEN;
        } finally {
            lock.unlock();
        }
    }

    boolean isTerminated() {
        lock.lock();
        try {
            return state == State.ENDED;
        } finally {
            lock.unlock();
        }
    }

    boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long left = unit.toNanos(timeout);
        lock.lockInterruptibly();
        try {
            while (state != State.ENDED) {
                if (left <= 0) {
                    return false;
                }
                left = ended.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }
}
