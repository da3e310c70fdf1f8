package org.gridspace.server.engine.work;

import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.Tally;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Sessions;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.Transactions;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.server.engine.session.Waits;

/**
 * Begins terms. Whoever has a lease that he renews through the space couldn't do so while nobody led: sessions, and the
 * transactions of this space that are in use. The shared ones are among them although no session holds them, because their owners
 * reach them only through this space, too. What is in the vote, or decided, or promised to another manager goes its own course, and
 * entries, registrations, match sets and waits have their end in space time, whoever leads.
 */
public final class Terms {
    private final Sessions sessions;
    private final Waits waits;
    private final Transactions transactions;
    private final Enlistments enlistments;
    private final Scopes scopes;
    private final Locks locks;
    private final Heaps heaps;
    private final Endings endings;
    private final HeldTakes takes;
    private final Turn turn;
    private final TypeTree types;

    public Terms(SpaceState state) {
        sessions = state.sessions();
        waits = state.waits();
        transactions = state.transactions();
        scopes = state.scopes();
        locks = state.locks();
        heaps = state.heaps();
        endings = state.endings();
        takes = state.takes();
        turn = state.turn();
        types = state.types();
        enlistments = state.transactionWork().enlistments();
    }

    /** Begins a term, before anything that is due has ended. */
    public void begin(ServiceCommand.BeginTerm term) {
        scopes.key(term.secret());
        for (Session session : sessions.all()) {
            detach(session, session.attachment());
            session.renew(turn.nowMillis());
        }
        for (Transaction transaction : transactions.all()) {
            if (transaction.isActive() && transaction.foreign() == null) {
                transactions.prolong(transaction, turn.nowMillis());
            }
        }
        heaps.beginTerm();
        endings.expireLeases(); // or what comes back now could have expired
        enlistments.beginTerm();
    }

    /** Lets the waits of a session keep their places and match nothing until a client is back and repeats them, unless it is already. */
    public void detach(Session session, long attachment) {
        if (session.attachment() != attachment) {
            return; // another connection has attached to it since
        }
        session.detach();
        session.waits().values().forEach(waits::unlist);
        locks.moved(session);
        takes.hold(session);
    }

    /** The space has another level: sessions without a client are as if they had been detached at it. */
    public void rise(int level) {
        if (turn.level() < Tally.KEPT_SINCE && level >= Tally.KEPT_SINCE) {
            types.nodes().forEach(type -> type.tally().resume(0, 0)); // each replica has counted since another moment
            turn.talliedSinceMillis(turn.nowMillis());
        }
        turn.level(Math.max(turn.level(), level));
        for (Session session : sessions.all()) {
            if (!session.isAttached()) {
                takes.hold(session);
            }
        }
    }
}
