package org.gridspace.server.engine.session;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SessionId;
import org.jspecify.annotations.Nullable;

/**
 * Tracks sessions that ended without being closed and whose event registrations are still active. A later session of
 * the same client may inherit these registrations.
 *
 * <p>Together, these sessions may queue as many events as one open session. Each session gets an equal share of that
 * limit, but at most one eighth. The shares are halved only when the number of sessions exceeds a power of two, so that
 * the sessions already in the table do not have to drop events each time a session is added.
 */
public final class AbandonedSessionTable {
    private static final int MIN_SHARES = 8;

    private final EngineLimits limits;
    private final Map<SessionId, SessionState> byId = new HashMap<>();

    public AbandonedSessionTable(EngineLimits limits) {
        this.limits = limits;
    }

    public @Nullable SessionState get(SessionId id) {
        return byId.get(id);
    }

    /** Adds a session. No other session with the same ID may be present; adding the same session again is allowed. */
    public void add(SessionState session) {
        int before = shares();
        byId.put(session.id(), session);
        if (shares() > before) {
            byId.values().forEach(this::trim);
        } else {
            trim(session);
        }
    }

    public void remove(SessionState session) {
        byId.remove(session.id(), session);
    }

    /** If the session is in this table, drops its oldest events until the rest fit into its share. */
    public void limitEvents(SessionState session) {
        if (byId.get(session.id()) == session) {
            trim(session);
        }
    }

    public int size() {
        return byId.size();
    }

    private void trim(SessionState session) {
        int shares = shares();
        session.events().trim(limits.eventsASession() / shares, limits.eventBytesASession() / shares);
    }

    private int shares() {
        int size = Math.max(byId.size(), MIN_SHARES);
        return Integer.highestOneBit(2 * size - 1);
    }
}
