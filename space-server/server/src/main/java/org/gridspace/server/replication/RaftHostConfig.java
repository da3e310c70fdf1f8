package org.gridspace.server.replication;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.server.engine.command.Level;
import org.gridspace.server.replication.disk.RealPath;
import org.jspecify.annotations.Nullable;

/**
 * How a host keeps replicas.
 *
 * @param directory where everything is kept; one process at a time
 * @param address the address that other hosts reach it at
 * @param port the port for that; 0 for the one of the last time, or any free one
 * @param durability when a command counts as written
 * @param election a follower that hears nothing for this long, or up to half as long again, wants to lead; a leader is heard twice within it
 * @param snapshotLogBytes a snapshot is made when the log has grown by this much, or by a quarter of the last snapshot if that is more
 * @param pipeline how many batches of a space are on their way at once, 1 to 8
 * @param level the newest level of a space that the host can follow
 * @param acceptsLoss whether a space that nobody else has goes on without what is missing of it
 * @param keys who the host is to others; null where there are none
 */
public record RaftHostConfig(
        Path directory,
        String address,
        int port,
        Durability durability,
        Duration election,
        long snapshotLogBytes,
        int pipeline,
        int level,
        boolean acceptsLoss,
        @Nullable Membership keys) {
    /** Finds out where the directory is, and checks the bounds. */
    public RaftHostConfig {
        directory = RealPath.of(directory);
        if (port < 0 || port > 65535 || snapshotLogBytes <= 0 || pipeline < 1 || pipeline > 8) {
            throw new IllegalArgumentException(
                    "port " + port + ", snapshotLogBytes " + snapshotLogBytes + ", pipeline " + pipeline);
        }
        if (election.toMillis() < 50 || election.toMillis() > 60_000) {
            throw new IllegalArgumentException("election " + election + " isn't from 50 ms to 60 s");
        }
    }

    /** On the loopback interface, any free port, election after 3 s, a snapshot each 64 MiB of log. */
    public static RaftHostConfig in(Path directory, Durability durability) {
        return new RaftHostConfig(
                directory,
                "127.0.0.1",
                0,
                durability,
                Duration.ofSeconds(3),
                64L << 20,
                1,
                Level.NEWEST,
                false,
                Keys.ofProcess());
    }

    /** The same at another address and port. */
    public RaftHostConfig at(String newAddress, int newPort) {
        return new RaftHostConfig(
                directory,
                newAddress,
                newPort,
                durability,
                election,
                snapshotLogBytes,
                pipeline,
                level,
                acceptsLoss,
                keys);
    }

    /** The same with another time until an election. */
    public RaftHostConfig election(Duration newElection) {
        return new RaftHostConfig(
                directory,
                address,
                port,
                durability,
                newElection,
                snapshotLogBytes,
                pipeline,
                level,
                acceptsLoss,
                keys);
    }

    /** The same with snapshots after another growth of the log. */
    public RaftHostConfig snapshotLogBytes(long bytes) {
        return new RaftHostConfig(
                directory, address, port, durability, election, bytes, pipeline, level, acceptsLoss, keys);
    }

    /** The same with another number of batches on their way. */
    public RaftHostConfig pipeline(int batches) {
        return new RaftHostConfig(
                directory, address, port, durability, election, snapshotLogBytes, batches, level, acceptsLoss, keys);
    }

    /** The same as a host of the release that knows this level as the newest. */
    public RaftHostConfig level(int newest) {
        return new RaftHostConfig(
                directory, address, port, durability, election, snapshotLogBytes, pipeline, newest, acceptsLoss, keys);
    }

    /** The same, which goes on without what is missing of a space that nobody else has. */
    public RaftHostConfig acceptingLoss() {
        return new RaftHostConfig(
                directory, address, port, durability, election, snapshotLogBytes, pipeline, level, true, keys);
    }
}
