package org.gridspace.client.session;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.keys.Identity;

/**
 * Records how this process reaches each space: over TCP by default, directly if the space is in the same process, or
 * through a simulated environment. The registry is process-wide, because a proxy of a space can appear anywhere in the
 * process. Thread-safe.
 */
public final class SpaceRoutes {
    private static final Map<UUID, InProcessSpace> IN_PROCESS = new ConcurrentHashMap<>();
    private static final Map<UUID, ClientEnvironment> SIMULATED = new ConcurrentHashMap<>();

    private SpaceRoutes() {}

    /** Makes new sessions reach the given space directly instead of over the network, regardless of its address. */
    public static void registerInProcess(UUID spaceId, InProcessSpace space) {
        IN_PROCESS.put(spaceId, space);
    }

    /** Removes the route that {@link #registerInProcess} registered. Existing sessions are not affected. */
    public static void unregisterInProcess(UUID spaceId) {
        IN_PROCESS.remove(spaceId);
    }

    /** Returns whether this process reaches the given space without using the network. */
    public static boolean isInProcess(UUID spaceId) {
        return IN_PROCESS.containsKey(spaceId);
    }

    /** Makes new sessions with the given space run in a simulated environment instead of the real one. */
    public static void registerSimulated(UUID spaceId, ClientEnvironment environment) {
        SIMULATED.put(spaceId, environment);
    }

    /** Removes the environment that {@link #registerSimulated} registered. */
    public static void unregisterSimulated(UUID spaceId) {
        SIMULATED.remove(spaceId);
    }

    /** Returns the environment in which sessions with the given space run. */
    public static ClientEnvironment environment(UUID spaceId) {
        return SIMULATED.getOrDefault(spaceId, ClientEnvironment.REAL);
    }

    static Connector connector(UUID spaceId, ClientEnvironment environment, Identity identity) {
        InProcessSpace registerInProcess = IN_PROCESS.get(spaceId);
        return registerInProcess == null
                ? (place, timeoutMillis) -> SocketConnection.open(environment, identity, place, timeoutMillis)
                : (place, timeoutMillis) -> new InProcessConnection(registerInProcess);
    }
}
