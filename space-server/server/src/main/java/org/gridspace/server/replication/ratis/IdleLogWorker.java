package org.gridspace.server.replication.ratis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Ends the thread that writes a log which is about to be closed. Ratis 3.3.0 only notices after up to a second that there's nothing more to write, so that no host could be closed
 * sooner.
 */
public final class IdleLogWorker {
    private static final Logger LOG = System.getLogger(IdleLogWorker.class.getName());

    private IdleLogWorker() {}

    /** Ends it if it waits for something to do: then everything is written. */
    public static void end(RaftLog log) {
        try {
            Object worker = HiddenField.of(log, "fileLogWorker");
            Object queue = HiddenField.of(worker, "queue");
            var lock = (ReentrantLock) HiddenField.of(queue, "lock");
            lock.lock();
            try {
                if (lock.hasWaiters((Condition) HiddenField.of(queue, "notEmpty"))) {
                    HiddenField.set(worker, "running", false);
                    ((ExecutorService) HiddenField.of(worker, "workerThreadExecutor")).shutdownNow();
                }
            } finally {
                lock.unlock();
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "with this version of Ratis a host takes longer to close", e);
        }
    }
}
