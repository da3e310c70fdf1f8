package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.FoundEntry;

/** Finds and removes every use of the entries whose large values cannot be read from disk. */
public final class LostEntries {
    private final SpaceState state;
    private final EntryStore store;
    private final LongSet ids;

    public LostEntries(SpaceState state, LongSet ids) {
        this.state = state;
        this.store = state.store();
        this.ids = ids;
    }

    /** Returns the entries as the table, the receipts and the events have them. An entry can occur more than once. */
    public List<FoundEntry> uses() {
        var uses = new ArrayList<FoundEntry>();
        ids.longStream().filter(store.table()::contains).mapToObj(store::found).forEach(uses::add);
        for (SessionState session : sessions()) {
            for (CommandOutcome.Retained outcome : session.receipts().values()) {
                SessionState.allEntriesOf(outcome).stream().filter(this::isLost).forEach(uses::add);
            }
            session.events().forEach(event -> {
                FoundEntry entry = event.entry();
                if (entry != null && isLost(entry)) {
                    uses.add(entry);
                }
            });
        }
        return uses;
    }

    /** Removes the entries as if their leases had been canceled, ends their claims, and takes them out of all replies. */
    void remove() {
        var claims = new ArrayList<Transaction>();
        for (long id : new LongRBTreeSet(ids)) {
            if (store.table().contains(id)) {
                EntryLock lock = store.lockIfAny(id);
                if (lock != null && lock.taker() instanceof Transaction taker && taker.claim() != null) {
                    claims.add(taker);
                }
                state.terminations().removeEntry(id);
            }
        }
        for (SessionState session : sessions()) {
            session.removeFromReceipts(this::isLost);
            session.events().removeWith(this::isLost);
        }
        for (Transaction claim : claims) {
            if (claim.isActive() && state.transactions().get(claim.id()) != null) {
                state.terminations().abort(claim);
            }
        }
    }

    private boolean isLost(FoundEntry entry) {
        return ids.contains(entry.entryId());
    }

    /** Includes the sessions that have ended, but whose registrations still collect events. */
    private Collection<SessionState> sessions() {
        var sessions = new TreeMap<Long, SessionState>();
        state.sessions().all().forEach(session -> sessions.put(session.number(), session));
        for (Registration registration : state.registrations().grants().all()) {
            sessions.put(registration.session().number(), registration.session());
        }
        return sessions.values();
    }
}
