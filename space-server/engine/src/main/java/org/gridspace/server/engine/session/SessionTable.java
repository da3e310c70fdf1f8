package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.jspecify.annotations.Nullable;

/** Stores the open sessions of a space, indexed by session number, by session ID and by expiry time. */
public final class SessionTable implements DeadlineQueue.DeadlineSource {
    private final EngineLimits limits;
    private final Long2ObjectOpenHashMap<SessionState> byNumber = new Long2ObjectOpenHashMap<>();
    private final Map<SessionId, SessionState> byId = new HashMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private long lastNumber;

    public SessionTable(EngineLimits limits) {
        this.limits = limits;
    }

    /** Opens a session. Returns null if the session limit has been reached. */
    public @Nullable SessionState open(SessionId id, long leaseMillis, long nowMillis) {
        if (byNumber.size() >= limits.sessions()) {
            return null;
        }
        var session = new SessionState(++lastNumber, id, leaseMillis, limits);
        session.renew(nowMillis);
        byNumber.put(session.number(), session);
        byId.put(id, session);
        deadlines.schedule(session.number(), session.expiresAtMillis());
        return session;
    }

    /**
     * Adds a session that was read from a snapshot. Returns false if a session with the same number or ID already
     * exists.
     */
    public boolean restore(SessionState session) {
        boolean isNew = byNumber.put(session.number(), session) == null && byId.put(session.id(), session) == null;
        deadlines.schedule(session.number(), session.expiresAtMillis());
        return isNew;
    }

    /** Returns the last session number that was issued. */
    public long lastNumber() {
        return lastNumber;
    }

    public void lastNumber(long number) {
        lastNumber = number;
    }

    public @Nullable SessionState get(long number) {
        return byNumber.get(number);
    }

    public @Nullable SessionState get(SessionId id) {
        return byId.get(id);
    }

    public void remove(SessionState session) {
        byNumber.remove(session.number());
        byId.remove(session.id());
    }

    public Iterable<SessionState> all() {
        return byNumber.values();
    }

    public int size() {
        return byNumber.size();
    }

    public DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long number) {
        SessionState session = byNumber.get(number);
        return session == null ? SpaceTime.NEVER : session.expiresAtMillis();
    }

    @Override
    public int expiringCount() {
        return byNumber.size();
    }
}
