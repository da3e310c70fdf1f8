package org.gridspace.client.session;

import java.util.UUID;
import org.gridspace.vocabulary.HostPort;

/**
 * A place where a space may be, and which space that has to be. Immutable.
 *
 * @param host host name or address
 * @param port TCP port
 * @param spaceId the space's identity
 * @param name the space's name
 */
public record Endpoint(String host, int port, UUID spaceId, String name) {
    /** The same space in another place. */
    Endpoint at(String otherHost, int otherPort) {
        return new Endpoint(otherHost, otherPort, spaceId, name);
    }

    /** {@code NAME at HOST:PORT}, for messages. */
    @Override
    public String toString() {
        return name + " at " + HostPort.text(host, port);
    }
}
