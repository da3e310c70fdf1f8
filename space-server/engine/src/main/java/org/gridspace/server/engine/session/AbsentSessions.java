package org.gridspace.server.engine.session;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SessionId;
import org.jspecify.annotations.Nullable;

/**
 * Sessions that have ended without having been closed, and whose registrations go on: a later session of the same client may inherit
 * them. Together they keep as many events as one session may that is open, each an equal share, and one an eighth at most. Shares are halved when
 * the number of sessions passes a power of two, so that not every new one makes all others drop something.
 */
public final class AbsentSessions {
    private static final int FEWEST_SHARES = 8;

    private final EngineLimits limits;
    private final Map<SessionId, Session> byId = new HashMap<>();

    public AbsentSessions(EngineLimits limits) {
        this.limits = limits;
    }

    public @Nullable Session get(SessionId id) {
        return byId.get(id);
    }

    /** None of that name is there but, maybe, this one. */
    public void add(Session session) {
        int before = shares();
        byId.put(session.id(), session);
        if (shares() > before) {
            byId.values().forEach(this::trim);
        } else {
            trim(session);
        }
    }

    public void remove(Session session) {
        byId.remove(session.id(), session);
    }

    /** Drops the oldest events that a session can't keep if it is one of these. */
    public void bound(Session session) {
        if (byId.get(session.id()) == session) {
            trim(session);
        }
    }

    public int size() {
        return byId.size();
    }

    private void trim(Session session) {
        int shares = shares();
        session.events().trim(limits.eventsASession() / shares, limits.eventBytesASession() / shares);
    }

    private int shares() {
        int size = Math.max(byId.size(), FEWEST_SHARES);
        return Integer.highestOneBit(2 * size - 1);
    }
}
