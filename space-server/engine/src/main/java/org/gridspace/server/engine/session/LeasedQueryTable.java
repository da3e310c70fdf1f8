package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.jspecify.annotations.Nullable;

/** Stores either the event registrations or the match sets of a space, indexed by ID, by owner and by expiry time. */
public final class LeasedQueryTable<G extends LeasedQuery> implements DeadlineQueue.DeadlineSource {
    /** The time by which a query outlives its session if its lease is not renewed: one day. */
    private static final long MAX_ABANDONED_MILLIS = 24 * 60 * 60 * 1000L;

    private final int limit;
    private final long limitBytes;
    private final Long2ObjectOpenHashMap<G> all = new Long2ObjectOpenHashMap<>();
    private final Map<Object, LongRBTreeSet> byOwner = new HashMap<>(); // keyed by session and by transaction
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private final Long2IntOpenHashMap byParty = new Long2IntOpenHashMap();
    private long lastId;
    private long templateBytes;
    private int expiringCount;

    public LeasedQueryTable(int limit, long limitBytes) {
        this.limit = limit;
        this.limitBytes = limitBytes;
    }

    public boolean isFull() {
        return all.size() >= limit || templateBytes >= limitBytes;
    }

    public long nextId() {
        return ++lastId;
    }

    /** Returns the last ID that was issued. */
    public long lastId() {
        return lastId;
    }

    public void lastId(long id) {
        lastId = id;
    }

    public @Nullable G get(long id) {
        return all.get(id);
    }

    public void add(G grant) {
        all.put(grant.id(), grant);
        templateBytes += grant.templateBytes();
        expiringCount += grant.endsAtMillis() == SpaceTime.NEVER ? 0 : 1;
        deadlines.schedule(grant.id(), grant.endsAtMillis());
        addToOwner(grant.session(), grant);
        count(grant, 1);
        Transaction transaction = grant.transaction();
        if (transaction != null) {
            addToOwner(transaction, grant);
        }
    }

    public void remove(G grant) {
        all.remove(grant.id());
        templateBytes -= grant.templateBytes();
        expiringCount -= grant.endsAtMillis() == SpaceTime.NEVER ? 0 : 1;
        removeFromOwner(grant.session(), grant);
        count(grant, -1);
        Transaction transaction = grant.transaction();
        if (transaction != null) {
            removeFromOwner(transaction, grant);
        }
    }

    /** Transfers a query to another session. */
    public void transfer(G grant, SessionState heir) {
        removeFromOwner(grant.session(), grant);
        count(grant, -1);
        grant.transferTo(heir);
        count(grant, 1);
        addToOwner(heir, grant);
        endAt(grant, grant.expiresAtMillis(), SpaceTime.NEVER);
    }

    /** Renews the lease of a query for {@code leaseMillis} from now. */
    public void renew(G grant, long leaseMillis, long nowMillis) {
        long forgottenAt = grant.isAbandoned() ? SpaceTime.after(nowMillis, MAX_ABANDONED_MILLIS) : SpaceTime.NEVER;
        endAt(grant, SpaceTime.after(nowMillis, leaseMillis), forgottenAt);
    }

    /** Marks a query whose session ended without being closed. The query stays active for a limited time. */
    public void abandon(G grant, long nowMillis) {
        endAt(grant, grant.expiresAtMillis(), SpaceTime.after(nowMillis, MAX_ABANDONED_MILLIS));
    }

    private void endAt(G grant, long expiry, long forgottenAt) {
        long before = grant.endsAtMillis();
        expiringCount -= before == SpaceTime.NEVER ? 0 : 1;
        grant.endAt(expiry, forgottenAt);
        long after = grant.endsAtMillis();
        expiringCount += after == SpaceTime.NEVER ? 0 : 1;
        if (after < before) {
            deadlines.schedule(grant.id(), after);
        }
    }

    /** Returns the IDs of the queries that belong to a session or transaction, in ascending order. */
    public long[] of(Object owner) {
        LongRBTreeSet addToOwner = byOwner.get(owner);
        return addToOwner == null ? new long[0] : addToOwner.toLongArray();
    }

    /** Returns whether any query belongs to the given session or transaction. */
    public boolean hasAny(Object owner) {
        return byOwner.containsKey(owner);
    }

    /** Returns the IDs of all queries in ascending order. */
    public long[] ids() {
        long[] ids = all.keySet().toLongArray();
        Arrays.sort(ids);
        return ids;
    }

    public Collection<G> all() {
        return all.values();
    }

    public int size() {
        return all.size();
    }

    public long templateBytes() {
        return templateBytes;
    }

    public DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long id) {
        G grant = all.get(id);
        return grant == null ? SpaceTime.NEVER : grant.endsAtMillis();
    }

    @Override
    public int expiringCount() {
        return expiringCount;
    }

    /** Returns the number of queries that belong to a party (the sessions of one grid member). */
    public int ofParty(long party) {
        return byParty.get(party);
    }

    private void count(G grant, int more) {
        long party = grant.session().id().party();
        if (byParty.addTo(party, more) == -more) {
            byParty.remove(party);
        }
    }

    private void addToOwner(Object owner, G grant) {
        byOwner.computeIfAbsent(owner, ignored -> new LongRBTreeSet()).add(grant.id());
    }

    private void removeFromOwner(Object owner, G grant) {
        LongRBTreeSet addToOwner = byOwner.get(owner);
        if (addToOwner != null && addToOwner.remove(grant.id()) && addToOwner.isEmpty()) {
            byOwner.remove(owner);
        }
    }
}
