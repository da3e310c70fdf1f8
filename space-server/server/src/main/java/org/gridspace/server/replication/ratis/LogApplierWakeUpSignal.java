package org.gridspace.server.replication.ratis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A signal that wakes the thread on which Ratis, the Raft library, applies log entries. The signal stays set until that
 * thread has seen it. The built-in signal of Ratis 3.3.0 is lost if it arrives just before the thread waits, so the
 * thread polls every 100 ms. That can delay an entry by 100 ms, and costs ten wake-ups per second for each idle space.
 * Thread-safe.
 */
public final class LogApplierWakeUpSignal extends AwaitForSignal {
    private static final Logger LOG = System.getLogger(LogApplierWakeUpSignal.class.getName());
    /** The fallback poll interval, in case Ratis has work that it does not signal. */
    private static final long POLL_MILLIS = 5_000;

    private boolean signalled;

    public LogApplierWakeUpSignal(Object name) {
        super(name);
    }

    /** Replaces the Ratis signal of one replica. Must be called on the thread that waits for the signal. */
    public static void install(RaftServer.Division replica) {
        try {
            Object state = PrivateFieldAccessor.of(replica, "state");
            Object updater = ((Supplier<?>) PrivateFieldAccessor.of(state, "stateMachineUpdater")).get();
            var signal = new LogApplierWakeUpSignal(updater);
            PrivateFieldAccessor.set(updater, "awaitForSignal", signal);
            signal.signal(); // a signal may have gone to the old object in the meantime
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot turn off periodic polling in this version of the Raft library (Ratis); idle spaces use more CPU time",
                    e);
        }
    }

    @Override
    public synchronized void signal() {
        signalled = true;
        notifyAll();
    }

    @Override
    public synchronized void await() throws InterruptedException {
        while (!signalled) {
            wait();
        }
        signalled = false;
    }

    /** Waits for the signal, using the longer fallback interval instead of the given timeout. */
    @Override
    public synchronized boolean await(long time, TimeUnit unit) throws InterruptedException {
        if (!signalled) {
            wait(POLL_MILLIS);
        }
        boolean seen = signalled;
        signalled = false;
        return seen;
    }
}
