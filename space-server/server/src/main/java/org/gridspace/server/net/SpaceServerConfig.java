package org.gridspace.server.net;

import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a space server.
 *
 * @param name the name of the space
 * @param host the address to listen on
 * @param port the port, or 0 for any free port
 * @param spaceId the ID of the space
 * @param limits the connection limits
 * @param callsListeners whether the space delivers events directly to listeners after the registering process has
 *     exited
 * @param chunks the directory for chunks of values that are too large for entries, or null for a temporary directory
 * @param participants stores the address at which external transaction managers reach the space
 * @param identity the identity with which the server accepts and opens connections; the shorter constructors use the
 *     default credentials of the process
 */
public record SpaceServerConfig(
        String name,
        String host,
        int port,
        UUID spaceId,
        ConnectionLimits limits,
        boolean callsListeners,
        @Nullable Path chunks,
        ParticipantAddressStore participants,
        Identity identity) {
    /** Creates a configuration without direct event delivery and with a temporary chunk directory. */
    public SpaceServerConfig(String name, String host, int port, UUID spaceId, ConnectionLimits limits) {
        this(name, host, port, spaceId, limits, false);
    }

    /** Creates a configuration with a temporary chunk directory. */
    public SpaceServerConfig(
            String name, String host, int port, UUID spaceId, ConnectionLimits limits, boolean callsListeners) {
        this(name, host, port, spaceId, limits, callsListeners, null);
    }

    /** Creates a configuration that does not store the participant address, so that it changes with every start. */
    public SpaceServerConfig(
            String name,
            String host,
            int port,
            UUID spaceId,
            ConnectionLimits limits,
            boolean callsListeners,
            @Nullable Path chunks) {
        this(
                name,
                host,
                port,
                spaceId,
                limits,
                callsListeners,
                chunks,
                ParticipantAddressStore.none(),
                ProcessCredentials.identity());
    }

    /** Returns a copy with the given identity. */
    public SpaceServerConfig as(Identity other) {
        return new SpaceServerConfig(name, host, port, spaceId, limits, callsListeners, chunks, participants, other);
    }
}
