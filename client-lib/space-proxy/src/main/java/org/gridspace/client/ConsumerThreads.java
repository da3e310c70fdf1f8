package org.gridspace.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.client.consumer.ConsumerTimes;
import org.gridspace.client.consumer.Lane;
import org.gridspace.client.consumer.OpenClaim;
import org.gridspace.client.session.ClientEnvironment;
import org.gridspace.common.ExitDrain;
import org.gridspace.failure.GridUnavailable;
import org.jspecify.annotations.Nullable;

/**
 * Gives each lane of a consumer a thread, and a new one if a handler does not return. Thread-safe: the monitor of the consumer's
 * machine guards which thread serves a lane.
 */
final class ConsumerThreads {
    /** The number of threads whose handlers may run past their timeout, before their lanes get no new threads. */
    static final int MAX_ABANDONED = 256;

    private static final int MAX_LOGGED_FRAMES = 30;

    final Lane timer;
    final List<? extends Lane> working;

    /** The threads that have not ended, including the abandoned ones. */
    final List<Thread> all = new CopyOnWriteArrayList<>();

    private final ConsumerCore<?> consumer;
    private final ClientEnvironment environment;
    private final List<ServedLane> lanes = new ArrayList<>();
    private final Queue<ServedLane> vacant;
    private int runningLanes;
    private int abandoned;
    private volatile boolean areAllVacant;

    ConsumerThreads(ConsumerCore<?> consumer, String name, int count) {
        this.consumer = consumer;
        this.environment = consumer.environment;
        this.vacant = new ArrayDeque<>(count + 1); // never grows, so a timeout needs no memory for it
        for (int i = 1; i <= count; i++) {
            lanes.add(new ServedLane(name + "-" + i));
        }
        this.working = List.copyOf(lanes);
        lanes.add(new ServedLane(name + "-timer"));
        this.timer = lanes.get(count);
    }

    void start() {
        synchronized (consumer.machine) {
            runningLanes = lanes.size();
            lanes.forEach(ServedLane::startThread);
        }
    }

    /** Returns whether no handler can start, because all threads are in handlers that have timed out. */
    boolean areAllStuck() {
        return areAllVacant;
    }

    /** Ends the threads' pauses, and lets every lane finish. */
    void onStop() {
        synchronized (consumer.machine) {
            fillVacancies();
            lanes.forEach(ServedLane::wake);
        }
    }

    /** Replaces the threads on which the program has called {@code System.exit}, and which will therefore never go on. */
    void replaceExiting() {
        for (ServedLane lane : lanes) {
            Thread thread = lane.thread;
            if (thread != null && Stream.of(thread.getStackTrace()).anyMatch(ConsumerThreads::isExit)) {
                synchronized (consumer.machine) {
                    consumer.machine.onExitCalled(lane);
                    lane.abandonThread();
                }
            }
        }
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit");
    }

    private void fillVacancies() {
        try {
            while (!vacant.isEmpty() && (abandoned - vacant.size() < MAX_ABANDONED || consumer.isStopping())) {
                vacant.element().startThread();
                vacant.remove();
            }
        } catch (OutOfMemoryError noThread) {
            // The timer tries again. Its interrupts may end some of the threads that have used up the process's limit.
        }
        areAllVacant = vacant.size() == working.size();
    }

    /** Lets one of these threads wait for the given time, or until the consumer stops. */
    void pause(long nanos) {
        long startNanos = environment.nanoTime();
        for (long left = nanos;
                left > 0 && !consumer.isStopping();
                left = nanos - (environment.nanoTime() - startNanos)) {
            park(left);
        }
    }

    /** A late interrupt, such as that of a handler's own watchdog, concerns neither the consumer nor the next entry. */
    private void park(long nanos) {
        environment.park(this, nanos);
        Thread.interrupted();
    }

    private void warnSoon(Thread old) {
        try {
            if (environment.isReal()) {
                environment.runLater(() -> warnIfAlive(old), TimeUnit.NANOSECONDS.toMillis(ConsumerTimes.END_NANOS));
            }
        } catch (OutOfMemoryError noThread) {
            // The timeout must take effect without its warning.
        }
    }

    /** The stack is part of the text, because many logs hide those of exceptions. */
    private void warnIfAlive(Thread old) {
        StringBuilder frames = new StringBuilder();
        Stream.of(old.getStackTrace())
                .limit(MAX_LOGGED_FRAMES)
                .forEach(frame ->
                        frames.append(System.lineSeparator()).append("\tat ").append(frame));
        if (!frames.isEmpty() && !ExitDrain.isExiting()) {
            consumer.log.warn(
                    "has a handler that ignores its interrupt after a timeout, and keeps its thread:" + frames);
        }
    }

    private final class ServedLane extends Lane {
        private final String name;
        private volatile @Nullable Thread thread;

        ServedLane(String name) {
            this.name = name;
        }

        void startThread() {
            Thread fresh = environment.thread(this::runToEnd, name);
            thread = fresh;
            fresh.start();
            all.add(fresh);
        }

        @Override
        protected void timeOut(OpenClaim claim) {
            Thread stuck = thread;
            StackTraceElement[] stack = stuck == null ? new StackTraceElement[0] : stuck.getStackTrace();
            synchronized (consumer.machine) {
                if (consumer.machine.onTimeout(claim, stack)) {
                    abandonThread();
                }
            }
        }

        /** Gives the lane a new thread, because the present one is stuck in a handler. */
        private void abandonThread() {
            Thread old = thread;
            if (old != null) {
                vacant.add(this);
                thread = null;
                abandoned++;
                fillVacancies();
                warnSoon(old);
            }
        }

        @Override
        protected void wake() {
            Thread present = thread;
            if (present != null) {
                environment.unpark(present);
            }
        }

        private boolean isMine() {
            return thread == Thread.currentThread();
        }

        @SuppressWarnings("checkstyle:IllegalCatch") // the boundary of a thread
        private void runToEnd() {
            try {
                if (ExitDrain
                        .isExiting()) { // too late to be drained; the pause slows a loop that restarts the consumer
                    pause(ConsumerTimes.END_NANOS);
                    consumer.stop(null);
                }
                runDespiteLackOfMemory(false);
            } catch (RuntimeException | Error e) {
                finishAfter(e);
            } finally {
                if (onThreadEnded()) {
                    consumer.end();
                }
                all.remove(Thread.currentThread());
            }
        }

        /** The other threads may need this one to finish. If it fails again, they may never end, so nobody must wait for them. */
        @SuppressWarnings("checkstyle:IllegalCatch") // the boundary of a thread
        private void finishAfter(Throwable failure) {
            try {
                consumer.stop(new GridUnavailable(consumer + " has ended unexpectedly: " + failure, failure));
            } catch (RuntimeException | Error unlogged) {
                // The consumer stops nevertheless, and await() reports the failure.
            }
            try {
                runDespiteLackOfMemory(true);
            } catch (RuntimeException | Error again) {
                consumer.end();
                consumer.machine.onLaneBroken();
            }
        }

        /** Returns whether the last lane has ended. */
        private boolean onThreadEnded() {
            synchronized (consumer.machine) {
                if (isMine()) {
                    return --runningLanes == 0;
                }
                abandoned--;
                fillVacancies();
                return false;
            }
        }

        /** Another thread's handler can use up the heap, which is free again as soon as that handler has failed. */
        private void runDespiteLackOfMemory(boolean hasFailed) {
            for (boolean isAgain = false; isMine(); isAgain = true) {
                try {
                    if (hasFailed || isAgain) {
                        consumer.machine.onLaneFailed(this);
                    }
                    if (isAgain) {
                        consumer.log.warn("has run out of memory, and continues");
                    }
                    run();
                    return;
                } catch (OutOfMemoryError e) {
                    environment.park(this, ConsumerTimes.TICK_NANOS); // allocates nothing
                }
            }
        }

        private long idleNanos() {
            if (vacant.isEmpty() || this != timer) {
                return consumer.machine.idleNanos(this);
            }
            fillVacancies();
            return ConsumerTimes.TICK_NANOS;
        }

        private void run() {
            for (long idleNanos = 1; idleNanos > 0; ) {
                Thread.interrupted(); // as in park
                long nowNanos = consumer.clock.getAsLong();
                Runnable action;
                synchronized (consumer.machine) {
                    if (!isMine()) {
                        return;
                    }
                    action = consumer.machine.next(this, nowNanos);
                    idleNanos = action == null ? idleNanos() : idleNanos;
                }
                if (action == null) {
                    park(idleNanos);
                }
                while (action != null) {
                    action = consumer.driver.perform(this, action);
                }
            }
        }
    }
}
