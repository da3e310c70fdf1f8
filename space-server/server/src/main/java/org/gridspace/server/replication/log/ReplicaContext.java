package org.gridspace.server.replication.log;

import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.CommandFormat;

/**
 * A replica's place at a host.
 *
 * @param space the space's identity, which names the Raft group
 * @param thread runs tasks one after the other in their order; everything about the replica happens there
 * @param replica the state machine
 * @param format how commands are bytes
 * @param clients where clients find this replica, HOST:PORT
 * @param risen hears, on the space's thread, the space's level when that isn't the first: once it has risen, and whenever it is restored from disk
 * @param failure hears, on the space's thread, that the replica can't go on: its log is closed and the owner gives it up
 */
public record ReplicaContext(
        UUID space,
        Executor thread,
        CommandLog.Replica replica,
        CommandFormat format,
        String clients,
        IntConsumer risen,
        Consumer<Exception> failure) {
    /** One whose owner isn't interested in levels. */
    public ReplicaContext(
            UUID space,
            Executor thread,
            CommandLog.Replica replica,
            CommandFormat format,
            String clients,
            Consumer<Exception> failure) {
        this(space, thread, replica, format, clients, level -> {}, failure);
    }
}
