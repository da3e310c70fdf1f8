package org.gridspace.client.session;

/** Lets tests see how a client treats a space of an earlier release. */
public final class SessionVersions {
    private SessionVersions() {}

    /** Makes the session believe that its space supports only the given protocol version. */
    public static void pretend(Session session, int version) {
        session.setVersion(version);
    }
}
