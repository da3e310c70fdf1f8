package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandLog;

/**
 * An in-memory log that outlives its server, so that the next server replays all earlier commands. Confined to the
 * server's thread.
 */
public class RememberedLog implements CommandLog {
    private final List<Entry> entries;
    private final Replica replica;
    private final int port;
    private final int level;
    private boolean closed;

    public record Entry(Command command, long nowMillis) {}

    /**
     * Creates a log that reports the replica's address (unless {@code port} is 0) and raises the space to the given
     * feature level.
     */
    public RememberedLog(List<Entry> entries, Replica replica, int port, int level) {
        this.entries = entries;
        this.replica = replica;
        this.port = port;
        this.level = level;
    }

    /** Returns an empty list of log entries for the first server. */
    public static List<Entry> nothing() {
        return new ArrayList<>();
    }

    @Override
    public void start() {
        List.copyOf(entries).forEach(entry -> replica.apply(entry.command, entry.nowMillis));
        replica.leads();
        if (port > 0) {
            replica.members(List.of(new Member("127.0.0.1", port, true)));
        }
        if (level > replica.level()) {
            replica.raiseLevel(level);
        }
    }

    @Override
    public void submit(Command command, long nowMillis, Receiver receiver) {
        if (!closed) {
            entries.add(new Entry(command, nowMillis));
            receiver.applied(replica.apply(command, nowMillis), nowMillis);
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
        return true;
    }

    @Override
    public void close() {
        closed = true;
    }
}
