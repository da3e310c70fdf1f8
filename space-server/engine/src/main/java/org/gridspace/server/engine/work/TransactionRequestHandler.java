package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;

/**
 * Handles requests to begin, commit, abort and join transactions. Transactions with remote participants or an external
 * manager are delegated to {@link TransactionCoordinator} or {@link ExternalTransactionParticipant}.
 */
public final class TransactionRequestHandler implements OperationHandlers.Transactions<Session, Outcome> {
    private final EntryStore store;
    private final TransactionTable transactions;
    private final TerminationHandler terminations;
    private final RequestValidator validator;
    private final ApplyContext context;
    private final ExternalTransactionParticipant externalParticipant;
    private final TransactionCoordinator coordinator;

    TransactionRequestHandler(
            EntryStore store,
            TransactionTable transactions,
            SessionTable sessions,
            TerminationHandler terminations,
            RequestValidator validator,
            ApplyContext context,
            Polling polling) {
        this.store = store;
        this.transactions = transactions;
        this.terminations = terminations;
        this.validator = validator;
        this.context = context;
        var answers = new DeferredReplies(sessions, context);
        this.externalParticipant =
                new ExternalTransactionParticipant(transactions, terminations, answers, context, polling);
        this.coordinator = new TransactionCoordinator(transactions, terminations, answers, context);
    }

    @Override
    public Outcome settle(Request.Settle request, Session session) {
        return coordinator.settle(request, session);
    }

    @Override
    public Outcome enlist(Request.Enlist request, Session session) {
        return externalParticipant.enlist(request, session);
    }

    @Override
    public Outcome join(Request.Join request, Session session) {
        return coordinator.join(request, session);
    }

    @Override
    public Outcome getState(Request.GetState request, Session session) {
        return coordinator.state(request.transaction());
    }

    @Override
    public Outcome commit(Request.Commit request, Session session) {
        Outcome.Refused refusal = validator.refusalOfAll(request.lastWrites());
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (transaction == null) {
            return unknownTransaction(request.transaction());
        }
        if (transaction.commitProtocol() != null) {
            return Outcome.Refused.NEEDS_TWO_PHASE_COMMIT;
        }
        long[] written = terminations.commit(transaction, request.lastWrites());
        store.chargeTo(context.partyOf(session), written);
        return new Outcome.Committed(written);
    }

    @Override
    public Outcome abort(Request.Abort request, Session session) {
        return abort(request.transaction(), session);
    }

    /** Aborts a transaction at the request of a session. */
    Outcome abort(long id, Session session) {
        Transaction transaction = transactions.get(session, id);
        if (transaction == null) {
            return unknownTransaction(id);
        }
        if (transaction.external() != null) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the transaction belongs to an external transaction manager, so it must be aborted through that manager");
        }
        coordinator.abort(transaction);
        return new Outcome.Done();
    }

    /**
     * Aborts a transaction because a lock that guarded one of its operations was lost. Does nothing if the transaction
     * is already decided or the space has promised to commit it.
     */
    void fence(Transaction transaction) {
        if (transaction.external() != null) {
            externalParticipant.fence(transaction);
        } else if (!transaction.isDecided()) {
            coordinator.abort(transaction);
        }
    }

    public ExternalTransactionParticipant externalParticipant() {
        return externalParticipant;
    }

    public TransactionCoordinator coordinator() {
        return coordinator;
    }

    public void resendEffects() {
        for (Transaction transaction : transactions.inOrder()) {
            Transaction.CommitProtocol commitProtocol = transaction.commitProtocol();
            if (commitProtocol != null) {
                commitProtocol.resendEffects(transaction);
            }
        }
    }

    @Override
    public Outcome begin(Request.Begin request, Session session) {
        if (request.leaseMillis() <= 0) {
            return Outcome.Refused.LEASE_NOT_POSITIVE;
        }
        boolean shared = request.transaction() != 0;
        if (shared && !transactions.isFree(request.transaction())) {
            return Outcome.Refused.TRANSACTION_ID_UNAVAILABLE;
        }
        if (transactions.isFull()) {
            return Outcome.Refused.TOO_MANY_TRANSACTIONS;
        }
        Transaction transaction = shared
                ? transactions.beginShared(request.transaction(), request.leaseMillis(), context.nowMillis())
                : transactions.begin(session, request.leaseMillis(), context.nowMillis());
        return new Outcome.Begun(transaction.id(), transaction.expiresAtMillis());
    }
}
