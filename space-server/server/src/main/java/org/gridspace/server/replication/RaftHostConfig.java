package org.gridspace.server.replication;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.replication.disk.DirectoryPathResolver;
import org.gridspace.server.values.ValueLimits;

/**
 * Configures a host's Raft server.
 *
 * @param directory the data directory, which only one process may use at a time
 * @param address the address at which other hosts reach this host
 * @param port the replication port, or 0 to reuse the last port or pick a free one
 * @param durability when a command counts as written
 * @param election the election timeout: a follower starts an election after 1 to 1.5 times this duration without a
 *     message; the leader sends two heartbeats within it
 * @param snapshotLogBytes the log growth that triggers a snapshot; a quarter of the last snapshot's size is used if
 *     that is larger
 * @param pipeline the maximum number of batches in flight per space, 1 to 8
 * @param level the highest feature level that the host supports
 * @param acceptsLoss whether to start a space even if data is missing and no other host has it
 * @param identity the identity with which the host accepts and opens connections
 * @param values the sizes by which large values are stored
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
        Identity identity,
        ValueLimits values) {
    /** Resolves the directory to its real path and validates the values. */
    public RaftHostConfig {
        directory = DirectoryPathResolver.of(directory);
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port must be from 0 to 65535, but is " + port);
        } else if (snapshotLogBytes <= 0) {
            throw new IllegalArgumentException("snapshotLogBytes must be at least 1, but is " + snapshotLogBytes);
        } else if (pipeline < 1 || pipeline > 8) {
            throw new IllegalArgumentException(
                    "pipeline (the number of batches that are replicated at a time) must be from 1 to 8, but is "
                            + pipeline);
        }
        if (election.toMillis() < 50 || election.toMillis() > 60_000) {
            throw new IllegalArgumentException("election timeout " + election + " is not between 50 ms and 60 s");
        }
    }

    /**
     * Returns the default configuration: loopback interface, any free port, an election timeout of 3 s, and a snapshot
     * after every 64 MiB of log.
     */
    public static RaftHostConfig in(Path directory, Durability durability, Identity identity) {
        return new RaftHostConfig(
                directory,
                "127.0.0.1",
                0,
                durability,
                Duration.ofSeconds(3),
                64L << 20,
                1,
                FeatureLevel.NEWEST,
                false,
                identity,
                ValueLimits.standard());
    }

    /** Returns a copy with another address and port. */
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
                identity,
                values);
    }

    /** Returns a copy with another election timeout. */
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
                identity,
                values);
    }

    /** Returns a copy with another snapshot threshold. */
    public RaftHostConfig snapshotLogBytes(long bytes) {
        return new RaftHostConfig(
                directory, address, port, durability, election, bytes, pipeline, level, acceptsLoss, identity, values);
    }

    /** Returns a copy with another maximum number of batches in flight. */
    public RaftHostConfig pipeline(int batches) {
        return new RaftHostConfig(
                directory,
                address,
                port,
                durability,
                election,
                snapshotLogBytes,
                batches,
                level,
                acceptsLoss,
                identity,
                values);
    }

    /** Returns a copy that behaves like a release whose highest feature level is the given one. */
    public RaftHostConfig level(int newest) {
        return new RaftHostConfig(
                directory,
                address,
                port,
                durability,
                election,
                snapshotLogBytes,
                pipeline,
                newest,
                acceptsLoss,
                identity,
                values);
    }

    /** Returns a copy that starts a space even if data is missing and no other host has it. */
    public RaftHostConfig acceptingLoss() {
        return new RaftHostConfig(
                directory,
                address,
                port,
                durability,
                election,
                snapshotLogBytes,
                pipeline,
                level,
                true,
                identity,
                values);
    }

    /** Returns a copy with other sizes for large values. */
    public RaftHostConfig values(ValueLimits limits) {
        return new RaftHostConfig(
                directory,
                address,
                port,
                durability,
                election,
                snapshotLogBytes,
                pipeline,
                level,
                acceptsLoss,
                identity,
                limits);
    }
}
