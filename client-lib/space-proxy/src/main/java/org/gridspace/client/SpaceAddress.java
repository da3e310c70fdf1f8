package org.gridspace.client;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.Endpoint;
import org.gridspace.wire.WireLimits;

/**
 * The identity and network address of a space. A client refuses to use a different space that it finds at the same host
 * and port. A serialized {@link RemoteSpace} uses this address to find its space. Immutable.
 *
 * @param host the host name or IP address, 1 to 255 characters
 * @param port the TCP port, 1 to 65535
 * @param spaceId the identity of the space, which stays the same when its address changes
 * @param name the name of the space, at most 255 characters
 * @param replicas the addresses of other replicas of the space, at most {@link WireLimits#REPLICAS}
 */
@Internal
public record SpaceAddress(String host, int port, UUID spaceId, String name, List<Replica> replicas)
        implements Serializable {
    private static final int MAX_NAME_LENGTH = 255;

    /**
     * The address of another replica of the space.
     *
     * @param host the host name or IP address, 1 to 255 characters
     * @param port the TCP port, 1 to 65535
     */
    public record Replica(String host, int port) implements Serializable {
        /**
         * Creates a replica address.
         *
         * @throws IllegalArgumentException if a component is out of range
         */
        public Replica {
            checkHostAndPort(host, port);
        }
    }

    /** Creates the address of a space that has no other known replicas. */
    public SpaceAddress(String host, int port, UUID spaceId, String name) {
        this(host, port, spaceId, name, List.of());
    }

    /**
     * Creates an address with a copy of the replica list.
     *
     * @throws IllegalArgumentException if a component is out of range
     */
    public SpaceAddress {
        checkHostAndPort(host, port);
        if (name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "the name of a space can have at most " + MAX_NAME_LENGTH + " characters");
        }
        if (spaceId == null) {
            throw new NullPointerException("spaceId");
        }
        replicas = List.copyOf(replicas);
        for (Replica replica : replicas) { // a deserialized list may contain any type
            checkHostAndPort(replica.host(), replica.port());
        }
        if (replicas.size() > WireLimits.REPLICAS) {
            throw new IllegalArgumentException("a space can have at most " + WireLimits.REPLICAS + " replicas");
        }
    }

    private static void checkHostAndPort(String host, int port) {
        if (host.isEmpty() || host.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("a host name must have 1 to " + MAX_NAME_LENGTH + " characters");
        }
        if (port < 1 || port > 0xffff) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
    }

    /** Returns the endpoints of all known replicas, starting with this address's host and port. */
    List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>();
        all.add(endpoint(host, port));
        replicas.forEach(replica -> all.add(endpoint(replica.host(), replica.port())));
        return all;
    }

    private Endpoint endpoint(String place, int placePort) {
        return new Endpoint(place, placePort, spaceId, name);
    }

    /** Returns {@code NAME at HOST:PORT}, for use in messages. */
    @Override
    public String toString() {
        return endpoint(host, port).toString();
    }
}
