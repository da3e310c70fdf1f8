package org.gridspace.server.log;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Level;

/**
 * No log: a command is applied and answered within {@link #submit}, on the submitter's thread, without a hand-off. What was
 * written is gone with the process. Confined to one thread.
 */
public final class MemoryLog implements CommandLog {
    private final Replica replica;
    private boolean applying;
    private boolean closed;

    /** A log that drives this replica. */
    public MemoryLog(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void start() {
        replica.leads();
        replica.rise(Level.NEWEST); // there's nobody else who would have to follow
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // what is half done must not be used
    @Override
    public void submit(Command command, long nowMillis, Receiver receiver) {
        if (closed) {
            return;
        }
        if (applying) {
            throw new IllegalStateException("a command was submitted while another one is being applied");
        }
        applying = true;
        try {
            receiver.applied(replica.apply(command, nowMillis), nowMillis);
        } catch (Error e) { // what was being done may be half done
            closed = true;
            replica.follows();
            throw e;
        } finally {
            applying = false;
        }
    }

    @Override
    public void confirm(Runnable task) {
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
