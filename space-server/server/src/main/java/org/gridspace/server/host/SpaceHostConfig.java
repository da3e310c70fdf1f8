package org.gridspace.server.host;

import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.jspecify.annotations.Nullable;

/**
 * Configures the name, network addresses and storage of a hosted space. Immutable.
 *
 * @param name the name of the space: not blank, at most 255 characters, no control characters
 * @param network the trackers to register with and the address to listen on
 * @param port the port for clients, or 0 for the default port
 * @param callsListeners whether the space calls listeners directly after the process that registered them has exited
 * @param storage the storage configuration, or null to keep the space in memory only
 */
public record SpaceHostConfig(
        String name,
        GridNetwork network,
        int port,
        boolean callsListeners,
        @Nullable StorageConfig storage) {
    private static final int MAX_NAME_LENGTH = 255;

    /** Creates a configuration for an in-memory space that does not call listeners directly. */
    public SpaceHostConfig(String name, GridNetwork network, int port) {
        this(name, network, port, false, null);
    }

    /** Validates the name and the port. */
    public SpaceHostConfig {
        if (name.isBlank() || name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("The name of a space must have 1 to " + MAX_NAME_LENGTH + " characters");
        }
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "The name of a space must not contain line breaks or other control characters");
        }
        new TrackerAddress(network.host(), port);
    }
}
