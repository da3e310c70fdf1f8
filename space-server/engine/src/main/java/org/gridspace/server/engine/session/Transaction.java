package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.server.engine.entries.EntryHolder;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that has not ended: whose it is, until when, and what it holds. A session's own ends with the session; a shared
 * one belongs to whoever knows its number; a foreign one is another manager's, and the space takes part in it.
 */
public final class Transaction extends EntryHolder {
    /** How far it has come. */
    public enum State {
        /** The space has not joined it yet. */
        JOINING,
        /** It can be used. */
        ACTIVE,
        /** Its participants are asked whether they can commit. */
        VOTING,
        /** The space has promised its foreign manager that it can commit. */
        PREPARED,
        /** It is committed, and not all of its participants know. */
        COMMITTED,
        /** It is aborted, and not all of its participants know. */
        ABORTED
    }

    /** What decides about a transaction that isn't simply aborted when its time is up. */
    public interface Course {
        /** Its time is up; sets another one, or ends it. */
        void due(Transaction transaction);

        /** Tells again what is to be done outside. */
        void retell(Transaction transaction);
    }

    private final @Nullable Session session;
    private long leaseMillis;
    private long expiresAtMillis;
    private State state = State.ACTIVE;
    private @Nullable Course course;
    private @Nullable Foreign foreign;
    private @Nullable Ballot ballot;
    private final Set<Session> scopes = new LinkedHashSet<>(0);
    private final Long2ObjectRBTreeMap<Wait> waits = new Long2ObjectRBTreeMap<>();
    private final TreeMap<Long, LockHold> guards = new TreeMap<>();

    public Transaction(long id, @Nullable Session session, long expiresAtMillis) {
        super(id);
        this.session = session;
        this.expiresAtMillis = expiresAtMillis;
    }

    /** The session that it ends with, or null. */
    public @Nullable Session session() {
        return session;
    }

    /** When it ends, or when its course has something to do about it. */
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    void expireAt(long millis) {
        expiresAtMillis = millis;
    }

    /** The lease that it was last granted; 0 if it has none because another manager decides. */
    public long leaseMillis() {
        return leaseMillis;
    }

    public void lease(long millis) {
        leaseMillis = millis;
    }

    public State state() {
        return state;
    }

    public void enter(State next) {
        state = next;
    }

    /** Whether requests may be made under it. */
    public boolean isActive() {
        return state == State.ACTIVE;
    }

    /** Whether it is decided, and stays only until its participants know. */
    public boolean isDecided() {
        return state == State.COMMITTED || state == State.ABORTED;
    }

    public @Nullable Course course() {
        return course;
    }

    /** The space takes part in another manager's transaction. */
    public void follow(Foreign part, Course decides) {
        foreign = part;
        course = decides;
    }

    /** Strangers take part in this transaction. */
    public void lead(Ballot votes, Course decides) {
        ballot = votes;
        course = decides;
    }

    /** What there is beside if it is another manager's, else null. */
    public @Nullable Foreign foreign() {
        return foreign;
    }

    /** Its participants, null if it never had any. */
    public @Nullable Ballot ballot() {
        return ballot;
    }

    /** Requests that wait under it, by order. */
    public Long2ObjectRBTreeMap<Wait> waits() {
        return waits;
    }

    /** Scoped sessions that end with it, in the order of their opening. */
    public Set<Session> scopes() {
        return scopes;
    }

    /** What was done under it is only to be while this hold lasts. */
    public void guardBy(LockHold hold) {
        guards.put(hold.token(), hold);
        hold.transactions().put(id(), this);
    }

    /** The holds of locks that must last until it is decided, by token. */
    public TreeMap<Long, LockHold> guards() {
        return guards;
    }
}
