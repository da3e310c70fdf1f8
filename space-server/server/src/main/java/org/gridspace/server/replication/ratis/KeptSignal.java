package org.gridspace.server.replication.ratis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes the thread of Ratis' that applies entries. Ratis' own signal (3.3.0) is lost if it comes just before that thread waits, which
 * therefore looks for itself every 100 ms: that's how late an entry can be, and ten wake-ups a second for each idle space. This one is kept until it's seen. Thread-safe.
 */
public final class KeptSignal extends AwaitForSignal {
    private static final Logger LOG = System.getLogger(KeptSignal.class.getName());
    /** For what Ratis does without a signal, if there is anything. */
    private static final long LOOK_MILLIS = 5_000;

    private boolean given;

    public KeptSignal(Object name) {
        super(name);
    }

    /** Replaces Ratis' signal of one replica; on the thread that waits for it. */
    public static void takeOver(RaftServer.Division replica) {
        try {
            Object state = HiddenField.of(replica, "state");
            Object updater = ((Supplier<?>) HiddenField.of(state, "stateMachineUpdater")).get();
            var signal = new KeptSignal(updater);
            HiddenField.set(updater, "awaitForSignal", signal);
            signal.signal(); // one that came meanwhile went to the old one
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "with this version of Ratis an idle space costs more processor time", e);
        }
    }

    @Override
    public synchronized void signal() {
        given = true;
        notifyAll();
    }

    @Override
    public synchronized void await() throws InterruptedException {
        while (!given) {
            wait();
        }
        given = false;
    }

    /** Waits for longer than Ratis asks for. */
    @Override
    public synchronized boolean await(long time, TimeUnit unit) throws InterruptedException {
        if (!given) {
            wait(LOOK_MILLIS);
        }
        boolean seen = given;
        given = false;
        return seen;
    }
}
