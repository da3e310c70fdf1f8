package org.gridspace.client.session;

import java.util.UUID;
import org.gridspace.vocabulary.HostPort;

/**
 * A network address together with the identity of the space that is expected there. Immutable.
 *
 * @param host the host name or IP address
 * @param port the TCP port
 * @param spaceId the ID of the space
 * @param name the name of the space
 */
public record Endpoint(String host, int port, UUID spaceId, String name) {
    /** Returns an endpoint for the same space at another address. */
    Endpoint at(String otherHost, int otherPort) {
        return new Endpoint(otherHost, otherPort, spaceId, name);
    }

    /** Returns {@code NAME at HOST:PORT}, for use in messages. */
    @Override
    public String toString() {
        return name + " at " + HostPort.text(host, port);
    }
}
