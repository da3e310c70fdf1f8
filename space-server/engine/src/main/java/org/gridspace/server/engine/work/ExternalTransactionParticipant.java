package org.gridspace.server.engine.work;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.ExternalTransaction;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Lets the space participate in transactions that external managers coordinate (Jini Transaction Specification, TX.2).
 *
 * <p>The space joins a transaction before the first request that uses it. The space later votes on the commit and
 * carries out the manager's decision. It also polls the manager for the transaction's state, in case no decision
 * arrives. The entries of a prepared transaction stay locked until its manager reports the result. A transaction that
 * is not prepared is aborted if its manager is unreachable for too long.
 */
public final class ExternalTransactionParticipant implements Transaction.CommitProtocol {
    /**
     * The time after which a join or a poll counts as failed. The component that makes the remote calls has a shorter
     * timeout.
     */
    private static final long EFFECT_TIMEOUT_MILLIS = 60_000;

    private final TransactionTable transactions;
    private final TerminationHandler terminations;
    private final DeferredReplies answers;
    private final ApplyContext context;
    private final Polling polling;
    private long crashCount = 1;

    ExternalTransactionParticipant(
            TransactionTable transactions,
            TerminationHandler terminations,
            DeferredReplies answers,
            ApplyContext context,
            Polling polling) {
        this.transactions = transactions;
        this.terminations = terminations;
        this.answers = answers;
        this.context = context;
        this.polling = polling;
    }

    CommandOutcome enlist(Request.Enlist request, SessionState session) {
        var form = new ExternalTransaction.SerializedForm(request.manager(), request.id());
        Transaction known = transactions.get(form);
        if (known != null) {
            return enlisted(known, session.originOf(request), session);
        }
        if (!transactions.isFree(request.transaction())) {
            return CommandOutcome.Refused.TRANSACTION_ID_UNAVAILABLE;
        }
        if (transactions.isFull()) {
            return CommandOutcome.Refused.TOO_MANY_TRANSACTIONS;
        }
        var part = new ExternalTransaction(form);
        Transaction transaction = transactions.enlist(
                request.transaction(), part, this, SpaceTime.after(context.nowMillis(), EFFECT_TIMEOUT_MILLIS));
        context.emitEffect(new TransactionEffect.Identify(transaction.id(), part.manager()));
        return answers.defer(session, session.originOf(request), part.joiners());
    }

    private CommandOutcome enlisted(Transaction known, Command.Origin origin, SessionState session) {
        if (known.state() == Transaction.State.JOINING) {
            return answers.defer(session, origin, part(known).joiners());
        }
        return enlisted(known);
    }

    private static CommandOutcome enlisted(Transaction known) {
        return known.isActive()
                ? new CommandOutcome.Enlisted(known.id())
                : new CommandOutcome.Refused(Refusal.UNKNOWN_TRANSACTION, "the transaction is no longer active");
    }

    void identified(TwoPhaseCommitCommand.ManagerIs found) {
        Transaction transaction = joining(found.transaction());
        if (transaction == null || part(transaction).name() != null) {
            return;
        }
        ExternalTransaction part = part(transaction);
        var name =
                new ExternalTransaction.CanonicalName(found.name(), part.form().transaction());
        Transaction known = transactions.get(name);
        if (known == null) {
            part.identify(name, crashCount);
            transactions.name(transaction, name);
            context.emitEffect(join(transaction.id(), part, name));
            return;
        }
        transactions.remove(transaction);
        if (known.state() == Transaction.State.JOINING) {
            part(known).joiners().addAll(part.joiners());
        } else {
            answers.answerAll(part.joiners(), enlisted(known));
        }
    }

    void failed(TwoPhaseCommitCommand.EnlistFailed failure) {
        Transaction transaction = joining(failure.transaction());
        if (transaction != null) {
            failJoin(transaction, failure.reason(), failure.detail());
        }
    }

    void joined(long id) {
        Transaction transaction = joining(id);
        if (transaction != null && part(transaction).name() != null) {
            transaction.enter(Transaction.State.ACTIVE);
            scheduleNextPoll(transaction);
            answers.answerAll(part(transaction).joiners(), new CommandOutcome.Enlisted(id));
        }
    }

    CommandOutcome prepare(TwoPhaseCommitCommand.PrepareForeign request) {
        Transaction transaction =
                transactions.get(new ExternalTransaction.CanonicalName(request.manager(), request.id()));
        if (transaction == null) {
            return unknown();
        }
        if (transaction.state() == Transaction.State.JOINING) { // no request has used the transaction yet
            failJoin(transaction, Refusal.UNKNOWN_TRANSACTION, "the transaction ended");
            return new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.NOT_CHANGED);
        }
        if (!transaction.hasChanges()) {
            terminations.commit(transaction, List.of());
            return new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.NOT_CHANGED);
        }
        if (request.commit()) {
            terminations.commit(transaction, List.of());
            return new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.COMMITTED);
        }
        if (transaction.isActive()) {
            terminations.endUse(transaction);
            transaction.enter(Transaction.State.PREPARED);
            part(transaction).resetBackoff();
            scheduleNextPoll(transaction);
        }
        return new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.PREPARED);
    }

    CommandOutcome end(TwoPhaseCommitCommand.EndForeign request) {
        Transaction transaction =
                transactions.get(new ExternalTransaction.CanonicalName(request.manager(), request.id()));
        if (transaction == null || request.commit() && transaction.state() != Transaction.State.PREPARED) {
            return unknown();
        }
        if (request.commit()) {
            terminations.commit(transaction, List.of());
        } else {
            abort(transaction);
        }
        return new CommandOutcome.Done();
    }

    /** Aborts the transaction unless the space has already promised to commit it. */
    void fence(Transaction transaction) {
        if (transaction.isActive()) {
            abortUnilaterally(transaction);
        }
    }

    void answered(TwoPhaseCommitCommand.Answered answer) {
        Transaction transaction = transactions.get(answer.transaction());
        if (transaction == null
                || transaction.external() == null
                || transaction.state() == Transaction.State.JOINING
                || !part(transaction).isPolling()) {
            return;
        }
        switch (answer.reply()) {
            case OPEN -> {
                part(transaction).pollAnswered();
                scheduleNextPoll(transaction);
            }
            case COMMITTED -> {
                if (transaction.state() == Transaction.State.PREPARED) {
                    terminations.commit(transaction, List.of());
                } else {
                    abortUnilaterally(transaction); // the manager committed without asking this space to prepare
                }
            }
            case ABORTED -> abort(transaction);
            case NOTHING -> {
                long silence = part(transaction).pollFailed(context.nowMillis());
                if (transaction.isActive() && silence >= polling.patienceMillis()) {
                    abortUnilaterally(transaction);
                } else {
                    scheduleNextPoll(transaction);
                }
            }
        }
    }

    @Override
    public void onDeadline(Transaction transaction) {
        if (transaction.state() == Transaction.State.JOINING) {
            failJoin(transaction, Refusal.UNREACHABLE, "joining the transaction took too long");
            return;
        }
        part(transaction).startPoll();
        transactions.setDue(transaction, SpaceTime.after(context.nowMillis(), EFFECT_TIMEOUT_MILLIS));
        context.emitEffect(ask(transaction.id(), part(transaction)));
    }

    @Override
    public void resendEffects(Transaction transaction) {
        ExternalTransaction part = part(transaction);
        ExternalTransaction.CanonicalName name = part.name();
        if (transaction.state() == Transaction.State.JOINING) {
            context.emitEffect(
                    name == null
                            ? new TransactionEffect.Identify(transaction.id(), part.manager())
                            : join(transaction.id(), part, name));
        } else if (part.isPolling()) {
            context.emitEffect(ask(transaction.id(), part));
        }
    }

    private void scheduleNextPoll(Transaction transaction) {
        transactions.setDue(
                transaction,
                SpaceTime.after(context.nowMillis(), part(transaction).nextPollDelayMillis(polling)));
    }

    private void abort(Transaction transaction) {
        if (transaction.state() == Transaction.State.JOINING) {
            failJoin(transaction, Refusal.UNKNOWN_TRANSACTION, "the transaction was aborted");
        } else {
            terminations.abort(transaction);
        }
    }

    /** Returns the names of the managers of all prepared transactions. */
    public Set<String> preparedManagers() {
        Set<String> managers = new LinkedHashSet<>();
        for (Transaction transaction : transactions.inOrder()) {
            ExternalTransaction.CanonicalName name =
                    transaction.external() == null ? null : part(transaction).name();
            if (name != null && transaction.state() == Transaction.State.PREPARED) {
                managers.add(name.manager());
            }
        }
        return managers;
    }

    public long crashCount() {
        return crashCount;
    }

    public void crashCount(long count) {
        crashCount = count;
    }

    /**
     * Handles the start of a leader term: increments the crash count that is reported to managers, and aborts all
     * active (not yet prepared) external transactions.
     */
    void beginTerm() {
        crashCount++;
        for (Transaction transaction : transactions.inOrder()) {
            if (transaction.external() != null && transaction.isActive()) {
                terminations.abort(transaction);
            }
        }
    }

    /**
     * Aborts a transaction without its manager's knowledge. The crash count is incremented, so the manager detects the
     * loss if the space joins again.
     */
    private void abortUnilaterally(Transaction transaction) {
        crashCount++;
        terminations.abort(transaction);
    }

    /** Removes a transaction that cannot be joined, and refuses the requests that wait for the join. */
    private void failJoin(Transaction transaction, Refusal reason, String detail) {
        transactions.remove(transaction);
        answers.answerAll(part(transaction).joiners(), new CommandOutcome.Refused(reason, detail));
    }

    private static TransactionEffect join(long id, ExternalTransaction part, ExternalTransaction.CanonicalName name) {
        return new TransactionEffect.Join(id, name.manager(), part.manager(), name.transaction(), part.crashCount());
    }

    private static TransactionEffect ask(long id, ExternalTransaction part) {
        return new TransactionEffect.Ask(id, part.manager(), part.form().transaction());
    }

    private @Nullable Transaction joining(long id) {
        Transaction transaction = transactions.get(id);
        boolean joining = transaction != null
                && transaction.external() != null
                && transaction.state() == Transaction.State.JOINING;
        return joining ? transaction : null;
    }

    private static ExternalTransaction part(Transaction transaction) {
        ExternalTransaction part = transaction.external();
        if (part == null) {
            throw new IllegalStateException(
                    "internal error: a transaction of the space is treated as one of an external transaction manager");
        }
        return part;
    }

    private static CommandOutcome unknown() {
        return new CommandOutcome.Refused(
                Refusal.UNKNOWN_TRANSACTION, "the space has not joined this transaction, or has already finished it");
    }
}
