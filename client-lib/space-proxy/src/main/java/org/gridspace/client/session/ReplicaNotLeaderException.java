package org.gridspace.client.session;

/** Thrown when the replica that the client contacted is not the leader of the space. */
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

    boolean isLeaderKnown() {
        return isLeaderKnown;
    }
}
