package org.gridspace.worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Finds out which running tasks wait for others, and lets more tasks run as long. Looks only while a task has asked for something that it may have to wait for, or shares objects with others.
 * Thread-safe.
 */
final class Standstills {
    private static final Logger LOG = System.getLogger(Standstills.class.getName());
    private static final long TICK_MILLIS = 50;

    private final TaskLine line;
    private final Jam jam;
    private final ScheduledExecutorService timer;
    private final Runnable onRoom;
    private final Map<HeldTask, Standstill> running = new ConcurrentHashMap<>();
    private final AtomicBoolean looking = new AtomicBoolean();

    /**
     * None yet.
     *
     * @param timer looks
     * @param onRoom called when there's room for one more task
     */
    Standstills(TaskLine line, ScheduledExecutorService timer, Runnable onRoom) {
        this.line = line;
        this.jam = new Jam();
        this.timer = timer;
        this.onRoom = onRoom;
    }

    /** A task is about to run in that child, until {@link #ends}. */
    Standstill begins(HeldTask task, TaskRunner in) {
        var standstill = new Standstill(in::processorNanos, in::isComputing, this::wake, () -> answered(task));
        running.put(task, standstill);
        return standstill;
    }

    private void answered(HeldTask task) {
        Standstill standstill = running.get(task);
        if (standstill == null || !standstill.polling().isPolling()) {
            line.goesOn(task);
        }
    }

    /** The task has ended. */
    void ends(HeldTask task) {
        running.remove(task);
    }

    private void wake() {
        if (!looking.get() && looking.compareAndSet(false, true)) {
            try {
                timer.schedule(this::look, TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.log(Level.TRACE, "the worker ends");
            }
        }
    }

    private void look() {
        looking.set(false); // before the look: what is asked for from now on wakes again
        try {
            long now = System.nanoTime();
            running.forEach((task, standstill) -> judge(task, standstill, now));
            jam.look(busy() == 0 ? line.stuck() : List.of(), now); // those that are busy may be computing
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Tasks that wait are looked at again after", e);
        }
        if (running.values().stream()
                .anyMatch(each -> each.isAsking() || each.polling().isSharing())) {
            wake();
        }
    }

    private int busy() {
        return (int) running.values().stream()
                .filter(each -> each.polling().isBusy())
                .count();
    }

    private void judge(HeldTask task, Standstill standstill, long now) {
        long answers = standstill.answers();
        boolean waits = standstill.look(now);
        boolean polls = standstill.polling().look(now, busy());
        if (!waits && !polls) {
            line.goesOn(task);
        } else if (line.rests(task)) {
            if (!polls && standstill.answers() != answers) { // it went on before that was noted
                line.goesOn(task);
            } else {
                onRoom.run();
            }
        }
    }
}
