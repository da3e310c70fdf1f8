package org.gridspace.server.log;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;

/**
 * A command log that stores nothing. Each command is applied and answered within {@link #submit}, on the submitter's
 * thread. All data is lost when the process exits. Confined to one thread.
 */
public final class MemoryLog implements CommandLog {
    private final Replica replica;
    private boolean applying;
    private boolean closed;

    /** Creates a log that drives the given replica. */
    public MemoryLog(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void start() {
        replica.leads();
        replica.raiseLevel(FeatureLevel.NEWEST); // no other replica has to support the level
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // a partly updated state must not be used
    @Override
    public void submit(Command command, long nowMillis, Receiver receiver) {
        if (closed) {
            return;
        }
        if (applying) {
            throw new IllegalStateException(
                    "internal error: a command was submitted to the space's log while another one is being applied");
        }
        applying = true;
        try {
            receiver.applied(replica.apply(command, nowMillis), nowMillis);
        } catch (Error e) { // the command may be partly applied
            closed = true;
            replica.follows();
            throw e;
        } finally {
            applying = false;
        }
    }

    @Override
    public void confirmLeadership(Runnable task) {
        if (!closed) {
            task.run();
        }
    }

    @Override
    public boolean isDurable() {
        return false;
    }

    @Override
    public void close() {
        closed = true;
    }
}
