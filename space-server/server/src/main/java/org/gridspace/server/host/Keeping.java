package org.gridspace.server.host;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.server.replication.Durability;

/**
 * How a host keeps its space, and perhaps replicas of others'.
 *
 * @param directory where; one process at a time
 * @param durability when what is acknowledged is safe
 * @param replicas how many there are to be of the host's own space: 1, 3, 5 or 7
 * @param replaceAfter a replica whose host was silent for this long is replaced if there is another host
 * @param acceptsLoss whether a space goes on without what is missing of it in the directory, if no other host has it; otherwise it isn't started
 */
public record Keeping(Path directory, Durability durability, int replicas, Duration replaceAfter, boolean acceptsLoss) {
    /** Five minutes: longer than a machine takes to start again. */
    public static final Duration REPLACE_AFTER = Duration.ofMinutes(5);

    private static final int MOST_REPLICAS = 7;

    /** Checks the bounds above. */
    public Keeping {
        if (!isReplicas(replicas)) {
            throw new IllegalArgumentException(
                    "A space has 1, 3, 5 or 7 replicas: with an even number no more hosts may fail");
        }
        if (replaceAfter.isNegative() || replaceAfter.isZero()) {
            throw new IllegalArgumentException("A host is replaced after some time, not " + replaceAfter);
        }
    }

    /** A space is only started whole. */
    public Keeping(Path directory, Durability durability, int replicas, Duration replaceAfter) {
        this(directory, durability, replicas, replaceAfter, false);
    }

    /** The same, which goes on without what is missing. */
    public Keeping acceptingLoss() {
        return new Keeping(directory, durability, replicas, replaceAfter, true);
    }

    /** Whether a space may have so many replicas: 1, 3, 5 or 7. */
    public static boolean isReplicas(int count) {
        return count >= 1 && count <= MOST_REPLICAS && count % 2 == 1;
    }

    /** One replica. */
    public static Keeping in(Path directory, Durability durability) {
        return new Keeping(directory, durability, 1, REPLACE_AFTER);
    }
}
