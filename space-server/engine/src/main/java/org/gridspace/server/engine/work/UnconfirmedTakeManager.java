package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.LongIterator;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.List;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.UnconfirmedTakes;
import org.gridspace.vocabulary.FoundEntry;

/**
 * Manages the entries that sessions took without a transaction and have not acknowledged.
 *
 * <p>While the session's client is connected, such an entry counts as removed, because the client is about to
 * acknowledge the take. While the client is disconnected, the entry may still return to the space, so all queries,
 * reads and blocked requests treat the entry as if a transaction had taken it. The entry stays in that state until the
 * client reconnects and acknowledges the take, or the session ends.
 */
public final class UnconfirmedTakeManager {
    private final EntryStore store;
    private final EntryMatcher matcher;
    private final ApplyContext context;

    UnconfirmedTakeManager(EntryStore store, EntryMatcher matcher, ApplyContext context) {
        this.store = store;
        this.matcher = matcher;
        this.context = context;
    }

    /** Holds the unacknowledged takes of a session whose client has just detached. */
    void hold(SessionState session) {
        if (context.level() < 2) {
            return;
        }
        for (SessionState.Unacknowledged take : session.unacknowledgedTakes()) {
            long id = take.entry().entryId();
            if (take.expiresAtMillis() > context.nowMillis() && !store.table().contains(id)) {
                putBack(take, session);
                store.lock(id).takenBy(session.unconfirmed());
                store.held().add(id);
                session.unconfirmed().hold(id);
            }
        }
    }

    /**
     * Records that a client has acknowledged all requests up to {@code floor} and those in {@code above}, which makes
     * their takes final.
     */
    public void acknowledge(SessionState session, long floor, long[] above) {
        LongList confirmed = session.acknowledge(floor, above);
        for (LongIterator each = confirmed.iterator(); each.hasNext(); ) {
            remove(each.nextLong());
        }
    }

    /**
     * Called before an entry is removed from the space. If the entry is an unacknowledged take, ensures that it is not
     * returned later.
     */
    static void removed(long id, EntryLock lock) {
        if (lock.taker() instanceof UnconfirmedTakes holder && holder.release(id)) {
            holder.session().forgetTaken(id);
        }
    }

    /**
     * Makes all takes of a session final. Called when the session ends and its client has received every entry that it
     * took.
     */
    void confirmAll(SessionState session) {
        if (!session.unconfirmed().isEmpty()) {
            for (SessionState.Unacknowledged take : session.unacknowledgedTakes()) {
                long id = take.entry().entryId();
                if (session.unconfirmed().release(id)) {
                    remove(id);
                }
            }
        }
    }

    /**
     * Returns unacknowledged takes of a session to the space, without making them visible yet. Returns the
     * IDs of these entries.
     */
    LongRBTreeSet restore(SessionState session, List<SessionState.Unacknowledged> takes) {
        var back = new LongRBTreeSet();
        for (SessionState.Unacknowledged take : takes) {
            long id = take.entry().entryId();
            if (session.unconfirmed().release(id)) {
                store.lock(id).takenBy(null);
                store.removeLockIfFree(id);
                store.removeFromSet(id);
                back.add(id);
            } else if (take.expiresAtMillis() > context.nowMillis()) {
                putBack(take, session);
                back.add(id);
            }
        }

        return back;
    }

    /**
     * Reinserts a taken entry. Its writer is no longer known, so it is charged to the quota of the member that took it.
     */
    private void putBack(SessionState.Unacknowledged take, SessionState session) {
        FoundEntry entry = take.entry();
        store.insert(entry, take.expiresAtMillis());
        store.turns().giveBack(entry.entryId());
        store.table().chargeTo(context.partyOf(session), entry.entryId());
    }

    private void remove(long id) {
        matcher.beforeRemoval(id);
        store.remove(id);
    }
}
