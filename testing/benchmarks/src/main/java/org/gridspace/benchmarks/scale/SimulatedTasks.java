package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.worker.sandbox.TaskReply;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Stands in for the sandbox processes of all nodes in a process. Each task sleeps, reports that time as CPU time, and
 * returns {@link ScaleMaster#RESULT}. Thread-safe.
 */
final class SimulatedTasks {
    private final byte[] result = serializedResult();
    private final Queue<Runner> started = new ConcurrentLinkedQueue<>();
    private volatile long taskMillis;

    private static byte[] serializedResult() {
        try {
            return TaskOutcomeSerializer.of(ScaleMaster.RESULT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the duration of further tasks, and forgets the earlier ones. */
    void reset(long millis) {
        taskMillis = millis;
        started.clear();
    }

    /** Returns the tasks that have started since {@link #reset}. Those that still run are listed as ending now. */
    List<TaskRun> runs() {
        return started.stream().map(Runner::soFar).toList();
    }

    TaskRunner runnerFor(String owner) {
        var runner = new Runner(owner);
        started.add(runner);
        return runner;
    }

    /** Runs one task, or the tasks of one batch. */
    private final class Runner implements TaskRunner {
        private final String owner;
        private final long startMillis = System.currentTimeMillis();
        private final CountDownLatch closed = new CountDownLatch(1);
        private volatile long endMillis = startMillis;
        private long unreportedNanos; // confined to the slot

        Runner(String owner) {
            this.owner = owner;
        }

        TaskRun soFar() {
            return new TaskRun(owner, startMillis, Math.min(endMillis, System.currentTimeMillis()));
        }

        @Override
        public TaskReply run(byte[] task, TaskRequestHandler port) throws InterruptedException {
            long startNanos = System.nanoTime();
            endMillis = Long.MAX_VALUE;
            try {
                return closed.await(taskMillis, TimeUnit.MILLISECONDS)
                        ? new TaskReply.Threw(InterruptedException.class.getName(), "the task was stopped", "", null)
                        : new TaskReply.Returned(result.clone());
            } finally {
                endMillis = System.currentTimeMillis();
                unreportedNanos += System.nanoTime() - startNanos;
                port.end();
            }
        }

        @Override
        public long takeReportedNanos() {
            long nanos = unreportedNanos;
            unreportedNanos = 0;
            return nanos;
        }

        @Override
        public long processorNanos() {
            return TimeUnit.MILLISECONDS.toNanos(soFar().endMillis() - startMillis);
        }

        @Override
        public boolean isComputing() {
            return true;
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }
}
