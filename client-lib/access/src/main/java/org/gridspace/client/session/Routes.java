package org.gridspace.client.session;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How this process reaches each space: over TCP from the machine that it runs on, unless it was told otherwise. Process-wide, since
 * proxies of a space turn up anywhere in it. Thread-safe.
 */
public final class Routes {
    private static final Map<UUID, NearSpace> NEAR = new ConcurrentHashMap<>();
    private static final Map<UUID, Machine> SIMULATED = new ConcurrentHashMap<>();

    private Routes() {}

    /** From now on sessions of this process reach this space without a network, whatever its address. */
    public static void near(UUID spaceId, NearSpace space) {
        NEAR.put(spaceId, space);
    }

    /** Takes back what {@link #near} said; sessions that are there already stay as they are. */
    public static void notNear(UUID spaceId) {
        NEAR.remove(spaceId);
    }

    /** Whether this process reaches this space without a network. */
    public static boolean isNear(UUID spaceId) {
        return NEAR.containsKey(spaceId);
    }

    /** From now on this process's sessions with this space run on that machine instead of the real one. */
    public static void simulate(UUID spaceId, Machine machine) {
        SIMULATED.put(spaceId, machine);
    }

    /** Takes back what {@link #simulate} said. */
    public static void notSimulated(UUID spaceId) {
        SIMULATED.remove(spaceId);
    }

    /** On which machine the sessions with a space run. */
    public static Machine machine(UUID spaceId) {
        return SIMULATED.getOrDefault(spaceId, Machine.REAL);
    }

    static Connector connector(UUID spaceId, Machine machine) {
        NearSpace near = NEAR.get(spaceId);
        return near == null
                ? (place, timeoutMillis) -> SocketConnection.open(machine, place, timeoutMillis)
                : (place, timeoutMillis) -> new NearConnection(near);
    }
}
