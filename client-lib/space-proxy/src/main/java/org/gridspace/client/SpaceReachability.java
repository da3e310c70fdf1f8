package org.gridspace.client;

import org.gridspace.annotation.Internal;

/** Lets code that can search for a space observe and direct the reconnection of a client. Stateless. */
@Internal
public final class SpaceReachability {
    private SpaceReachability() {}

    /**
     * Returns whether the client has a connection that is not known to be broken. If its session has ended, the client
     * starts a new one.
     */
    public static boolean isConnected(SpaceClient client) {
        return client.session().isConnected();
    }

    /**
     * Tells a client where its space is now. The client uses the address when it next connects. Its session, leases and
     * locks continue there unless they have expired.
     *
     * @throws IllegalArgumentException if the address is that of a different space
     */
    public static void redirect(SpaceClient client, SpaceAddress address) {
        if (!address.spaceId().equals(client.address().spaceId())) {
            throw new IllegalArgumentException(address + " is not the space " + client.address());
        }
        client.session().prefer(address.host(), address.port());
    }
}
