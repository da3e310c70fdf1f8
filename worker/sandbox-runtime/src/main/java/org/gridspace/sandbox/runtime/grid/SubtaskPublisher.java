package org.gridspace.sandbox.runtime.grid;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;
import org.gridspace.task.JobSpaceException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the subtasks of one task to the space, the oldest first, and only as fast as workers take them. It has a
 * thread of its own while subtasks are waiting, because their parent may compute or block for any time. Thread-safe.
 */
final class SubtaskPublisher implements Runnable {
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(80);
    /** Limits the reading of queued subtasks to 4 MB per second. */
    private static final long PAUSE_NANOS_PER_BYTE = 250;

    private static final int MAX_WINDOW = 1_024;

    /**
     * The time until which this process is too slow to tell small subtasks from large ones. A subtask that split itself
     * any earlier would start the next new process, and so on.
     */
    private static final long WARM_AT_NANOS = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);

    /** A thread that has submitted a subtask, and the number of earlier submissions. */
    private record Submission(Thread thread, long index) {}

    /** Guarded by this, as are the next two fields. */
    private final SequencedMap<PipeSubtask<?>, Submission> unpublished = new LinkedHashMap<>();

    private long submitted;
    private boolean isRunning;

    /** The published subtasks that no worker is known to have taken. Confined to the thread, as are the next fields. */
    private final Deque<PipeSubtask<?>> offered = new ArrayDeque<>();
    /** The number of subtasks to keep on offer. */
    private int window = 1;

    private long pauseNanos;

    /** @param isOfSubtask whether the parent is itself a subtask */
    SubtaskPublisher(boolean isOfSubtask) {
        pauseNanos = Math.max(MIN_PAUSE_NANOS, isOfSubtask ? WARM_AT_NANOS - System.nanoTime() : 0);
    }

    synchronized void add(PipeSubtask<?> subtask) {
        if (!isRunning) {
            DaemonThreads.start("gridspace-subtasks", this);
            isRunning = true;
        }
        unpublished.put(subtask, new Submission(Thread.currentThread(), submitted++));
    }

    synchronized long submitted() {
        return submitted;
    }

    /** Forgets the subtasks that the calling thread has added since a call of {@link #submitted}, because their parent has ended. */
    synchronized void removeOwnSince(long first) {
        for (Iterator<Submission> all = unpublished.reversed().values().iterator(); all.hasNext(); ) {
            Submission latest = all.next();
            if (latest.index() < first) {
                return;
            } else if (latest.thread() == Thread.currentThread()) {
                all.remove();
            }
        }
    }

    /** Forgets a subtask whose parent has asked for the result. */
    synchronized void remove(PipeSubtask<?> subtask) {
        unpublished.remove(subtask);
    }

    @Override
    public void run() {
        do {
            Thread.interrupted(); // The job's code can interrupt any thread.
            LockSupport.parkNanos(this, pauseNanos);
        } while (!stopIfIdle() && publishRound());
    }

    private synchronized boolean stopIfIdle() {
        isRunning = !unpublished.isEmpty();
        return !isRunning;
    }

    private synchronized @Nullable PipeSubtask<?> takeOldest() {
        return unpublished.isEmpty() ? null : unpublished.pollFirstEntry().getKey();
    }

    /** Replaces the subtasks that are no longer on offer. Returns false if the task has ended. */
    private boolean publishRound() {
        try {
            measureDemand();
            while (offered.size() < window) {
                PipeSubtask<?> oldest = takeOldest();
                if (oldest == null) {
                    break;
                }
                offered.add(oldest);
                oldest.publish();
            }
            return true;
        } catch (JobSpaceException e) { // The parent learns of a failure when it asks for the subtask's result.
            pauseNanos = MAX_PAUSE_NANOS;
            return e.reason() != JobSpaceException.Reason.TASK_ENDED;
        }
    }

    /** Offers more and sooner if workers have taken everything, and less and later if the parent was faster. */
    private void measureDemand() {
        int before = offered.size();
        boolean wasWasted = offered.removeIf(subtask -> !subtask.isOffered());
        while (!offered.isEmpty() && !offered.element().isQueued()) {
            offered.remove();
        }
        if (wasWasted) {
            window = Math.max(1, window / 2);
        } else if (offered.isEmpty() && before >= window) {
            window = Math.min(MAX_WINDOW, 2 * window);
        }
        boolean isWanted = !wasWasted && (offered.size() < before || before == 0);
        pauseNanos = Math.max(
                isWanted ? MIN_PAUSE_NANOS : Math.min(MAX_PAUSE_NANOS, 2 * pauseNanos),
                offered.isEmpty() ? 0 : offered.element().publishedBytes() * PAUSE_NANOS_PER_BYTE);
    }
}
