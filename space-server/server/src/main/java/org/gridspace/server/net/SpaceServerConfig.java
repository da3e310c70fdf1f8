package org.gridspace.server.net;

import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.server.transaction.KeptPlace;
import org.jspecify.annotations.Nullable;

/**
 * A space to be served.
 *
 * @param name its name
 * @param host the address to listen on
 * @param port the port, 0 for any free one
 * @param spaceId the space's identity
 * @param limits its bounds
 * @param callsListeners whether it calls listeners itself when the process that registered them is gone
 * @param pieces the folder for pieces of what is too large for entries; null for one that goes with the process
 * @param participants remembers where other transaction managers find the space
 */
public record SpaceServerConfig(
        String name,
        String host,
        int port,
        UUID spaceId,
        Limits limits,
        boolean callsListeners,
        @Nullable Path pieces,
        KeptPlace participants) {
    /** A space that calls nobody's listeners, and whose pieces go with the process. */
    public SpaceServerConfig(String name, String host, int port, UUID spaceId, Limits limits) {
        this(name, host, port, spaceId, limits, false);
    }

    /** A space whose pieces go with the process. */
    public SpaceServerConfig(String name, String host, int port, UUID spaceId, Limits limits, boolean callsListeners) {
        this(name, host, port, spaceId, limits, callsListeners, null);
    }

    /** A space that other transaction managers find elsewhere after each start. */
    public SpaceServerConfig(
            String name,
            String host,
            int port,
            UUID spaceId,
            Limits limits,
            boolean callsListeners,
            @Nullable Path pieces) {
        this(name, host, port, spaceId, limits, callsListeners, pieces, KeptPlace.nowhere());
    }
}
