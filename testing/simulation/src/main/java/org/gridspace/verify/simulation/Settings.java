package org.gridspace.verify.simulation;

/**
 * How large a simulation is.
 *
 * @param steps how many operations the clients ask for, 1 or more
 * @param clients how many there are at a time, 1 to 64
 * @param replicas how many the space has, 1 to 9
 */
public record Settings(int steps, int clients, int replicas) {
    /** What is usual: small enough that a failure can be read. */
    public static final Settings STANDARD = new Settings(200, 4, 3);

    private static final int MOST_CLIENTS = 64;
    private static final int MOST_REPLICAS = 9;

    /** Checks the bounds above. */
    public Settings {
        if (steps < 1 || clients < 1 || clients > MOST_CLIENTS || replicas < 1 || replicas > MOST_REPLICAS) {
            throw new IllegalArgumentException(
                    "at least one step, 1 to " + MOST_CLIENTS + " clients, 1 to " + MOST_REPLICAS + " replicas");
        }
    }
}
