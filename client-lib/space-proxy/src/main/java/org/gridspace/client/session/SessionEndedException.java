package org.gridspace.client.session;

/** Signals that a session has ended, so that reconnecting to it is pointless. */
sealed class SessionEndedException extends SessionUnavailableException permits SpaceShutdownException {
    private static final long serialVersionUID = 1L;

    /** Whether the session's registrations cannot continue in a later session. */
    private final boolean isPermanent;

    SessionEndedException(String reason) {
        this(reason, false);
    }

    SessionEndedException(String reason, boolean isPermanent) {
        super(reason);
        this.isPermanent = isPermanent;
    }

    boolean isPermanent() {
        return isPermanent;
    }
}
