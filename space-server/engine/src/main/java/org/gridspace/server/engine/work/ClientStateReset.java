package org.gridspace.server.engine.work;

import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Removes all sessions, locks, transactions and registrations from a space's state, so that a new space can start with
 * its entries.
 *
 * <p>The removed state belongs to clients of the old space, so none of their unfinished work takes effect in the new
 * space. Unacknowledged takes are undone, as are the takes and writes of uncommitted transactions. Stateless.
 */
public final class ClientStateReset {
    private ClientStateReset() {}

    /**
     * Removes all client state, as of the time of the last command.
     *
     * @return the number of aborted transactions that the old space had promised an external manager to commit
     */
    public static int apply(SpaceState state) {
        state.context().begin(state.context().nowMillis(), (request, outcome) -> {});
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
        for (SessionState session : state.sessions().all()) {
            for (BlockedRequest wait : List.copyOf(
                    session.waits().values())) { // end them before entries are returned that they could receive
                state.matcher().end(wait, new CommandOutcome.Refused(Refusal.SESSION_ENDED, "the session ended"));
            }
        }
        int promised = undo(state.transactions(), state.terminations());
        for (SessionState session = any(state); session != null; session = any(state)) {
            state.terminations().endSession(session, true);
        }
        state.scopes().forgetKey();
        new LockRequestHandler(state).processPendingChanges();
        state.matcher().processRemovals();
        state.store().turns().sweep();
        return promised;
    }

    private static int undo(TransactionTable transactions, TerminationHandler terminations) {
        int promised = 0;
        for (Transaction transaction : transactions.inOrder()) {
            if (transactions.get(transaction.id()) != transaction) {
                continue; // already ended together with another transaction
            }
            if (transaction.isDecided()) {
                transactions.remove(transaction); // already decided; the old space notifies the participants
            } else {
                promised += transaction.state() == Transaction.State.PREPARED ? 1 : 0;
                terminations.abort(transaction);
            }
        }
        return promised;
    }

    private static @Nullable SessionState any(SpaceState state) {
        var all = state.sessions().all().iterator();
        return all.hasNext() ? all.next() : null;
    }
}
