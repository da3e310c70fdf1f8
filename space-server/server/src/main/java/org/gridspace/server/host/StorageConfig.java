package org.gridspace.server.host;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.server.replication.Durability;

/**
 * Configures how a host stores its own space and the replicas of other hosts' spaces.
 *
 * @param directory the data directory, which only one process may use at a time
 * @param durability when a write counts as durable
 * @param replicas the number of replicas of the host's own space: 1, 3, 5 or 7
 * @param replaceAfter how long a replica's host may be unresponsive before it is replaced, if another host is available
 * @param acceptsLoss whether to start a space even if data is missing from the directory and no other host has it
 * @param provisionalName a stored name that the host may replace while its space has one replica, or an empty string
 * @param isDefault whether the user has named no directory, so that the host takes no part in replication
 */
public record StorageConfig(
        Path directory,
        Durability durability,
        int replicas,
        Duration replaceAfter,
        boolean acceptsLoss,
        String provisionalName,
        boolean isDefault) {
    /** The default for {@code replaceAfter}: five minutes, which is longer than a machine takes to reboot. */
    public static final Duration REPLACE_AFTER = Duration.ofMinutes(5);

    private static final int MAX_REPLICAS = 7;

    /** Validates the replica count and the replacement delay. */
    public StorageConfig {
        if (!isValidReplicaCount(replicas)) {
            throw new IllegalArgumentException("The number of replicas must be 1, 3, 5 or 7; an even number"
                    + " tolerates no additional host failures");
        }
        if (replaceAfter.isNegative() || replaceAfter.isZero()) {
            throw new IllegalArgumentException("The time after which a host is replaced must be positive, but is "
                    + replaceAfter.toMillis() + " ms (--replace-after)");
        }
    }

    /** Creates a configuration that refuses to rename a stored space. */
    public StorageConfig(
            Path directory, Durability durability, int replicas, Duration replaceAfter, boolean acceptsLoss) {
        this(directory, durability, replicas, replaceAfter, acceptsLoss, "", false);
    }

    /** Creates a configuration that refuses to start a space with missing data. */
    public StorageConfig(Path directory, Durability durability, int replicas, Duration replaceAfter) {
        this(directory, durability, replicas, replaceAfter, false);
    }

    /** Returns a copy with the given provisional name. */
    public StorageConfig withProvisionalName(String name) {
        return new StorageConfig(directory, durability, replicas, replaceAfter, acceptsLoss, name, isDefault);
    }

    /** Returns a copy for a directory that the user has not named. */
    public StorageConfig byDefaultIn(Path usual) {
        return new StorageConfig(usual, durability, replicas, replaceAfter, acceptsLoss, provisionalName, true);
    }

    /** Returns whether the count is 1, 3, 5 or 7. */
    public static boolean isValidReplicaCount(int count) {
        return count >= 1 && count <= MAX_REPLICAS && count % 2 == 1;
    }

    /** Returns a configuration with a single replica. */
    public static StorageConfig in(Path directory, Durability durability) {
        return new StorageConfig(directory, durability, 1, REPLACE_AFTER);
    }
}
