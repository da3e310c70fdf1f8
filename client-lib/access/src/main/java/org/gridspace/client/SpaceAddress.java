package org.gridspace.client;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.session.Endpoint;
import org.gridspace.wire.WireLimits;

/**
 * Where a space is and which one it is. A client refuses to talk to another space that it finds at the same place.
 * Immutable; the only thing a serialized {@link RemoteSpace} carries.
 *
 * @param host host name or address, 1 to 255 characters
 * @param port TCP port, 1 to 65535
 * @param spaceId the space's identity, which outlives its address
 * @param name the space's name, at most 255 characters
 * @param replicas where else it may be found, at most {@link WireLimits#PLACES}
 */
public record SpaceAddress(String host, int port, UUID spaceId, String name, List<Replica> replicas)
        implements Serializable {
    private static final int MAX_NAME_LENGTH = 255;

    /**
     * Where another replica of the space is.
     *
     * @param host host name or address, 1 to 255 characters
     * @param port TCP port, 1 to 65535
     */
    public record Replica(String host, int port) implements Serializable {
        /** Checks the bounds above. */
        public Replica {
            checkPlace(host, port);
        }
    }

    /** A space that is in one place, as far as is known. */
    public SpaceAddress(String host, int port, UUID spaceId, String name) {
        this(host, port, spaceId, name, List.of());
    }

    /** Checks the bounds above. */
    public SpaceAddress {
        checkPlace(host, port);
        if (name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("a space's name has at most " + MAX_NAME_LENGTH + " characters");
        }
        if (spaceId == null) {
            throw new NullPointerException("spaceId");
        }
        replicas = List.copyOf(replicas);
        for (Replica replica : replicas) { // what was deserialized may be a list of anything
            checkPlace(replica.host(), replica.port());
        }
        if (replicas.size() > WireLimits.PLACES) {
            throw new IllegalArgumentException("a space has at most " + WireLimits.PLACES + " replicas");
        }
    }

    private static void checkPlace(String host, int port) {
        if (host.isEmpty() || host.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("a host name has 1 to " + MAX_NAME_LENGTH + " characters");
        }
        if (port < 1 || port > 0xffff) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
    }

    /** Everywhere where it may be found, this place first. */
    List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>();
        all.add(endpoint(host, port));
        replicas.forEach(replica -> all.add(endpoint(replica.host(), replica.port())));
        return all;
    }

    private Endpoint endpoint(String place, int placePort) {
        return new Endpoint(place, placePort, spaceId, name);
    }

    /** {@code NAME at HOST:PORT}, for messages. */
    @Override
    public String toString() {
        return endpoint(host, port).toString();
    }
}
