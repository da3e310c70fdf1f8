package org.gridspace.server.engine.work;

import java.util.List;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.Transactions;
import org.gridspace.server.engine.session.Wait;
import org.gridspace.vocabulary.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Ends whatever connects a space with anybody, so that another one can begin with its entries. Whoever had a session, a lock or a transaction has it with the old
 * space: here none of it was completed. What was taken and not acknowledged, or taken or written in a transaction that hadn't committed, is as before. Stateless.
 */
public final class Severance {
    private Severance() {}

    /**
     * Ends all of it, at the moment of the last command.
     *
     * @return how many transactions were undone that the old space had promised another manager to commit
     */
    public static int of(SpaceState state) {
        state.turn().begin(state.turn().nowMillis(), (request, outcome) -> {});
        for (long id : state.registrations().grants().ids()) {
            Registration registration = state.registrations().grants().get(id);
            if (registration != null) {
                state.registrations().end(registration);
            }
        }
        for (long id : state.matchSets().grants().ids()) {
            MatchSet set = state.matchSets().grants().get(id);
            if (set != null) {
                state.matchSets().end(set);
            }
        }
        for (Session session : state.sessions().all()) {
            for (Wait wait : List.copyOf(session.waits().values())) { // before anything comes back that they would get
                state.matching().end(wait, new Outcome.Refused(Refusal.SESSION_ENDED, "the session ended"));
            }
        }
        int promised = undo(state.transactions(), state.endings());
        for (Session session = any(state); session != null; session = any(state)) {
            state.endings().endSession(session, true);
        }
        state.scopes().forgetKey();
        new LockWork(state).settle();
        state.matching().settle();
        return promised;
    }

    private static int undo(Transactions transactions, Endings endings) {
        int promised = 0;
        for (Transaction transaction : transactions.inOrder()) {
            if (transactions.get(transaction.id()) != transaction) {
                continue; // it has ended with another one
            }
            if (transaction.isDecided()) {
                transactions.remove(transaction); // only its participants have yet to hear it, from the old space
            } else {
                promised += transaction.state() == Transaction.State.PREPARED ? 1 : 0;
                endings.abort(transaction);
            }
        }
        return promised;
    }

    private static @Nullable Session any(SpaceState state) {
        var all = state.sessions().all().iterator();
        return all.hasNext() ? all.next() : null;
    }
}
