package org.gridspace.client.session;

/** The session is over on the space's side; connecting again is useless. */
final class SessionEnded extends NoSession {
    private static final long serialVersionUID = 1L;

    /** Whether nothing that the session had can go on in a later one. */
    private final boolean isForGood;

    SessionEnded(String reason) {
        this(reason, false);
    }

    SessionEnded(String reason, boolean isForGood) {
        super(reason);
        this.isForGood = isForGood;
    }

    boolean isForGood() {
        return isForGood;
    }
}
