package org.gridspace.client.session;

import org.gridspace.wire.WireLimits;

/** Thrown when the replica that the client contacted is not the leader of the space, or not ready to serve as such. */
final class ReplicaNotLeaderException extends SessionUnavailableException {
    private static final long serialVersionUID = 1L;

    private final boolean isLeaderKnown;

    /**
     * Creates the exception.
     *
     * @param isLeaderKnown whether the replica knows which replica is the leader
     */
    ReplicaNotLeaderException(boolean isLeaderKnown) {
        super(isLeaderKnown ? "another replica is the leader of the space" : "the space currently has no leader");
        this.isLeaderKnown = isLeaderKnown;
    }

    /** Creates the exception for a replica whose feature level has not yet risen to the oldest that this client supports. */
    ReplicaNotLeaderException(Endpoint place, int version) {
        super(place + " offers protocol version " + version + ", but this program needs version "
                + WireLimits.OLDEST_VERSION + ". Unless the space is just starting, upgrade all its hosts");
        this.isLeaderKnown = false;
    }

    boolean isLeaderKnown() {
        return isLeaderKnown;
    }
}
