package org.gridspace.verify.simulation;

/**
 * The numbers of operations, clients and replicas in a simulation.
 *
 * @param steps the total number of client operations, at least 1
 * @param clients the number of concurrent clients, 1 to 64
 * @param replicas the number of replicas of the space, 1 to 9
 * @param hasConsumers whether the clients are programs that run consumers, and the steps are the most entries for them
 */
public record SimulationSettings(int steps, int clients, int replicas, boolean hasConsumers) {
    /** The default size, which is small enough for a person to read a failing history. */
    public static final SimulationSettings DEFAULT = new SimulationSettings(200, 4, 3);

    /** The default size, for consumers. */
    public static final SimulationSettings CONSUMERS = new SimulationSettings(200, 4, 3, true);

    private static final int MAX_CLIENTS = 64;
    private static final int MAX_REPLICAS = 9;

    /** Validates the arguments. */
    public SimulationSettings {
        if (steps < 1 || clients < 1 || clients > MAX_CLIENTS || replicas < 1 || replicas > MAX_REPLICAS) {
            throw new IllegalArgumentException("a simulation needs at least 1 step, 1 to " + MAX_CLIENTS
                    + " clients and 1 to " + MAX_REPLICAS + " replicas");
        }
    }

    /** Creates the settings for a simulation without consumers. */
    public SimulationSettings(int steps, int clients, int replicas) {
        this(steps, clients, replicas, false);
    }
}
