package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.LongIterator;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import org.gridspace.server.engine.entries.Contents;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.server.engine.session.Unconfirmed;
import org.gridspace.vocabulary.FoundEntry;

/**
 * What sessions took without a transaction and haven't confirmed. While a client is attached such an entry is gone: the client is about to
 * confirm it. Without one nobody knows whether it will come back, so it's held as a transaction would hold it, for everybody who looks, reads or waits; until
 * the client is back and confirms it, or the session ends.
 */
public final class HeldTakes {
    private final Contents contents;
    private final Matching matching;
    private final Turn turn;

    HeldTakes(Contents contents, Matching matching, Turn turn) {
        this.contents = contents;
        this.matching = matching;
        this.turn = turn;
    }

    /** No client is attached to the session from here on. */
    void hold(Session session) {
        if (turn.level() < 2) {
            return;
        }
        for (Session.Unacknowledged take : session.unacknowledgedTakes()) {
            long id = take.entry().entryId();
            if (take.expiresAtMillis() > turn.nowMillis() && !contents.table().contains(id)) {
                putBack(take, session);
                contents.lock(id).takenBy(session.unconfirmed());
                contents.held().add(id);
                session.unconfirmed().hold(id);
            }
        }
    }

    /** A client is done with all requests up to {@code floor} and with these: what they took is final. */
    public void acknowledge(Session session, long floor, long[] above) {
        LongList confirmed = session.acknowledge(floor, above);
        for (LongIterator each = confirmed.iterator(); each.hasNext(); ) {
            remove(each.nextLong());
        }
    }

    /** An entry is about to leave the space, whoever holds it: it doesn't come back. */
    static void removed(long id, EntryLock lock) {
        if (lock.taker() instanceof Unconfirmed holder && holder.release(id)) {
            holder.session().forgetTaken(id);
        }
    }

    /** The session has ended with its client having everything it took. */
    void confirmAll(Session session) {
        if (!session.unconfirmed().isEmpty()) {
            for (Session.Unacknowledged take : session.unacknowledgedTakes()) {
                long id = take.entry().entryId();
                if (session.unconfirmed().release(id)) {
                    remove(id);
                }
            }
        }
    }

    /** The session has ended, and nobody has what it took last: puts that back, on no shelf yet. Answers which entries. */
    LongRBTreeSet restore(Session session) {
        var back = new LongRBTreeSet();
        for (Session.Unacknowledged take : session.unacknowledgedTakes()) {
            long id = take.entry().entryId();
            if (session.unconfirmed().release(id)) {
                contents.lock(id).takenBy(null);
                contents.tidyLock(id);
                contents.unshelve(id);
                back.add(id);
            } else if (take.expiresAtMillis() > turn.nowMillis()) {
                putBack(take, session);
                back.add(id);
            }
        }
        return back;
    }

    /** Who wrote it isn't known any more: it counts to who took it. */
    private void putBack(Session.Unacknowledged take, Session session) {
        FoundEntry entry = take.entry();
        contents.insert(entry.entryId(), entry.typeId(), entry.fields(), take.expiresAtMillis());
        contents.table().countTo(turn.partyOf(session), entry.entryId());
    }

    private void remove(long id) {
        matching.leaving(id);
        contents.remove(id);
    }
}
