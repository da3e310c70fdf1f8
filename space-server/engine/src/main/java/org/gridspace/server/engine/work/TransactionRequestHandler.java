package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.SessionState;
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
public final class TransactionRequestHandler implements OperationHandlers.Transactions<SessionState, CommandOutcome> {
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
    public CommandOutcome settle(Request.Settle request, SessionState session) {
        return coordinator.settle(request, session);
    }

    @Override
    public CommandOutcome enlist(Request.Enlist request, SessionState session) {
        return externalParticipant.enlist(request, session);
    }

    @Override
    public CommandOutcome join(Request.Join request, SessionState session) {
        return coordinator.join(request, session);
    }

    @Override
    public CommandOutcome getState(Request.GetState request, SessionState session) {
        return coordinator.state(request.transaction());
    }

    @Override
    public CommandOutcome commit(Request.Commit request, SessionState session) {
        CommandOutcome.Refused refusal = validator.refusalOfAll(request.lastWrites());
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (transaction == null) {
            return unknownTransaction(request.transaction());
        }
        if (transaction.commitProtocol() != null) {
            return CommandOutcome.Refused.NEEDS_TWO_PHASE_COMMIT;
        }
        long[] written = terminations.commit(transaction, request.lastWrites());
        store.chargeTo(context.partyOf(session), written);
        return new CommandOutcome.Committed(written);
    }

    @Override
    public CommandOutcome abort(Request.Abort request, SessionState session) {
        return abort(request.transaction(), session);
    }

    /** Aborts a transaction at the request of a session. */
    CommandOutcome abort(long id, SessionState session) {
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
        return new CommandOutcome.Done();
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
    public CommandOutcome begin(Request.Begin request, SessionState session) {
        if (request.leaseMillis() <= 0) {
            return CommandOutcome.Refused.LEASE_NOT_POSITIVE;
        }
        boolean shared = request.transaction() != 0;
        if (shared && !transactions.isFree(request.transaction())) {
            return CommandOutcome.Refused.TRANSACTION_ID_UNAVAILABLE;
        }
        if (transactions.isFull()) {
            return CommandOutcome.Refused.TOO_MANY_TRANSACTIONS;
        }
        Transaction transaction = shared
                ? transactions.beginShared(request.transaction(), request.leaseMillis(), context.nowMillis())
                : transactions.begin(session, request.leaseMillis(), context.nowMillis());
        return new CommandOutcome.Begun(transaction.id(), transaction.expiresAtMillis());
    }
}
