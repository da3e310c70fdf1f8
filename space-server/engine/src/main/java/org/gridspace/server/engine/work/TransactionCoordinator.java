package org.gridspace.server.engine.work;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.session.TwoPhaseCommitState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Commits and aborts the space's shared transactions, which any session can use. Uses two-phase commit if a transaction
 * has remote participants. This class implements the space's role as a transaction manager (Jini Transaction
 * Specification, TX.2). The space itself does not vote, because the decision is made in its own engine.
 */
final class TransactionCoordinator implements Transaction.CommitProtocol {
    /**
     * The time allowed for participants to vote. It is also the time spent on notifying participants of an abort; after
     * that, they must find out by asking for the state.
     */
    static final long VOTING_MILLIS = 60_000;

    private static final int MAX_PARTICIPANTS = 100;

    private final TransactionTable transactions;
    private final TerminationHandler terminations;
    private final DeferredReplies answers;
    private final ApplyContext context;

    TransactionCoordinator(
            TransactionTable transactions,
            TerminationHandler terminations,
            DeferredReplies answers,
            ApplyContext context) {
        this.transactions = transactions;
        this.terminations = terminations;
        this.answers = answers;
        this.context = context;
    }

    CommandOutcome join(Request.Join request, SessionState session) {
        Transaction transaction = transactions.get(session, request.transaction());
        if (transaction == null) {
            boolean ended = localTransaction(request.transaction()) != null;
            return ended ? refused(Refusal.CANNOT_JOIN, "the transaction is no longer active") : unknown();
        }
        if (transaction.session() != null || transaction.external() != null) {
            return refused(
                    Refusal.CANNOT_JOIN,
                    "no participant can join the transaction, because it is private to one session or belongs to an"
                            + " external transaction manager");
        }
        TwoPhaseCommitState commitState = transaction.commitState();
        if (commitState == null) {
            commitState = new TwoPhaseCommitState();
            transaction.coordinate(commitState, this);
        }
        TwoPhaseCommitState.Participant known = commitState.findBySerializedForm(request.participant());
        if (known != null && known.crashCount != request.crashCount()) {
            return crashed(transaction);
        }
        if (known != null) {
            return known.progress == TwoPhaseCommitState.Progress.EXAMINED
                    ? answers.defer(session, session.originOf(request), known.joiners)
                    : new CommandOutcome.Done();
        }
        if (commitState.members().size() >= MAX_PARTICIPANTS) {
            return refused(
                    Refusal.LIMIT,
                    "the transaction already has the maximum number of participants; split it into several transactions");
        }
        TwoPhaseCommitState.Participant member = commitState.add(request.participant(), request.crashCount());
        context.emitEffect(new TransactionEffect.Examine(transaction.id(), member.number, member.participant));
        return answers.defer(session, session.originOf(request), member.joiners);
    }

    void examined(TwoPhaseCommitCommand.MemberIs found) {
        Transaction transaction = localTransaction(found.transaction());
        TwoPhaseCommitState.Participant member = member(transaction, found.member());
        if (transaction == null || member == null || member.progress != TwoPhaseCommitState.Progress.EXAMINED) {
            return;
        }
        TwoPhaseCommitState.Participant known = commitState(transaction).findByName(found.name());
        if (known == null) {
            member.name = found.name();
            member.progress = TwoPhaseCommitState.Progress.JOINED;
            answers.answerAll(member.joiners, new CommandOutcome.Done());
            return;
        }
        member.progress = TwoPhaseCommitState.Progress.DONE;
        boolean same = known.crashCount == member.crashCount;
        answers.answerAll(member.joiners, same ? new CommandOutcome.Done() : crashed(transaction));
    }

    void refused(TwoPhaseCommitCommand.MemberRefused refusal) {
        TwoPhaseCommitState.Participant member = member(localTransaction(refusal.transaction()), refusal.member());
        if (member != null && member.progress == TwoPhaseCommitState.Progress.EXAMINED) {
            leave(member, refused(Refusal.CANNOT_JOIN, refusal.detail()));
        }
    }

    CommandOutcome state(long id) {
        Transaction transaction = localTransaction(id);
        return transaction == null ? unknown() : new CommandOutcome.StateIs(state(transaction));
    }

    /** Commits or aborts a transaction, provided that the session is allowed to. */
    CommandOutcome settle(Request.Settle request, SessionState session) {
        if (request.waitMillis() < 0) {
            return refused(Refusal.BAD_REQUEST, "the timeout must not be negative");
        }
        Transaction transaction = localTransaction(request.transaction());
        if (transaction == null || transaction.session() != null && transaction.session() != session) {
            return unknown();
        }
        if (transaction.state() == Transaction.State.COMMITTED && !request.commit()) {
            return refused(Refusal.CANNOT_ABORT, "the transaction cannot be aborted, because it is already committed");
        }
        if (transaction.state() == Transaction.State.ABORTED && request.commit()) {
            return refused(Refusal.CANNOT_COMMIT, "the transaction cannot be committed, because it is already aborted");
        }
        if (!transaction.isDecided()) {
            if (!request.commit()) {
                abort(transaction);
            } else if (transaction.isActive()) {
                commit(transaction);
            }
        }
        TwoPhaseCommitState commitState = transaction.commitState();
        if (commitState == null || transactions.get(transaction.id()) != transaction) {
            return new CommandOutcome.Settled(state(transaction), true);
        }
        if (request.waitMillis() == 0) {
            return new CommandOutcome.Settled(state(transaction), false);
        }
        long until = SpaceTime.after(context.nowMillis(), request.waitMillis());
        commitState.completionWaiters().add(new TwoPhaseCommitState.CompletionWaiter(session.originOf(request), until));
        session.undecided().add(request.sequence());
        transactions.setDue(transaction, commitState.nextMillis());
        return new CommandOutcome.Blocked();
    }

    /** Aborts a transaction that this space manages, and notifies its participants. */
    void abort(Transaction transaction) {
        TwoPhaseCommitState commitState = transaction.commitState();
        if (commitState == null) {
            transaction.enter(Transaction.State.ABORTED);
            terminations.abort(transaction);
            transactions.remove(transaction);
            return;
        }
        decide(transaction, commitState, false);
    }

    void voted(TwoPhaseCommitCommand.Voted vote) {
        Transaction transaction = localTransaction(vote.transaction());
        TwoPhaseCommitState.Participant member = member(transaction, vote.member());
        if (transaction == null
                || member == null
                || transaction.state() != Transaction.State.VOTING
                || member.progress != TwoPhaseCommitState.Progress.JOINED) {
            return;
        }
        TwoPhaseCommitState commitState = commitState(transaction);
        switch (vote.vote()) {
            case PREPARED -> member.progress = TwoPhaseCommitState.Progress.PREPARED;
            case NOT_CHANGED -> member.progress = TwoPhaseCommitState.Progress.DONE;
            case ABORTED,
                    COMMITTED -> { // A participant must not commit before it is told to, so COMMITTED is a protocol
                // violation and also aborts.
                member.progress = TwoPhaseCommitState.Progress.DONE;
                decide(transaction, commitState, false);
                return;
            }
        }
        if (!commitState.isAny(TwoPhaseCommitState.Progress.JOINED)) {
            decide(transaction, commitState, true);
        }
    }

    void told(TwoPhaseCommitCommand.Told told) {
        Transaction transaction = localTransaction(told.transaction());
        TwoPhaseCommitState.Participant member = member(transaction, told.member());
        if (transaction != null && member != null && transaction.isDecided()) {
            member.progress = TwoPhaseCommitState.Progress.DONE;
            finishIfDone(transaction, commitState(transaction));
        }
    }

    @Override
    public void onDeadline(Transaction transaction) {
        TwoPhaseCommitState commitState = commitState(transaction);
        if (transaction.isActive()) { // the lease has expired
            decide(transaction, commitState, false);
            return;
        }
        long now = context.nowMillis();
        if (commitState.untilMillis() <= now && transaction.state() == Transaction.State.VOTING) {
            decide(transaction, commitState, false);
        } else if (commitState.untilMillis() <= now && transaction.state() == Transaction.State.ABORTED) {
            end(transaction, commitState);
            return;
        }
        for (TwoPhaseCommitState.CompletionWaiter settler : List.copyOf(commitState.completionWaiters())) {
            if (settler.untilMillis() <= now) {
                commitState.completionWaiters().remove(settler);
                answers.answer(settler.origin(), new CommandOutcome.Settled(state(transaction), false));
            }
        }
        transactions.setDue(transaction, commitState.nextMillis());
    }

    @Override
    public void resendEffects(Transaction transaction) {
        for (TwoPhaseCommitState.Participant member : commitState(transaction).members()) {
            if (member.progress == TwoPhaseCommitState.Progress.EXAMINED) {
                context.emitEffect(new TransactionEffect.Examine(transaction.id(), member.number, member.participant));
            } else if (transaction.state() == Transaction.State.VOTING
                    && member.progress == TwoPhaseCommitState.Progress.JOINED) {
                context.emitEffect(new TransactionEffect.Prepare(transaction.id(), member.number, member.participant));
            } else if (transaction.isDecided() && member.progress != TwoPhaseCommitState.Progress.DONE) {
                sendDecision(transaction, member);
            }
        }
    }

    private void commit(Transaction transaction) {
        TwoPhaseCommitState commitState = transaction.commitState();
        if (commitState == null) {
            transaction.enter(Transaction.State.COMMITTED);
            terminations.commit(transaction, List.of());
            transactions.remove(transaction);
            return;
        }
        terminations.endUse(transaction);
        rejectUnidentifiedParticipants(commitState);
        if (!commitState.isAny(TwoPhaseCommitState.Progress.JOINED)) {
            decide(transaction, commitState, true);
            return;
        }
        transaction.enter(Transaction.State.VOTING);
        commitState.setUntil(SpaceTime.after(context.nowMillis(), VOTING_MILLIS));
        transactions.setDue(transaction, commitState.nextMillis());
        for (TwoPhaseCommitState.Participant member : commitState.members()) {
            if (member.progress == TwoPhaseCommitState.Progress.JOINED) {
                context.emitEffect(new TransactionEffect.Prepare(transaction.id(), member.number, member.participant));
            }
        }
    }

    private void decide(Transaction transaction, TwoPhaseCommitState commitState, boolean commit) {
        rejectUnidentifiedParticipants(commitState);
        transaction.enter(commit ? Transaction.State.COMMITTED : Transaction.State.ABORTED);
        commitState.setUntil(commit ? SpaceTime.NEVER : SpaceTime.after(context.nowMillis(), VOTING_MILLIS));
        if (commit) {
            terminations.commit(transaction, List.of());
        } else {
            terminations.abort(transaction);
        }
        transaction.releaseAll();
        transactions.setDue(transaction, commitState.nextMillis());
        for (TwoPhaseCommitState.Participant member : commitState.members()) {
            if (member.progress != TwoPhaseCommitState.Progress.DONE) {
                sendDecision(transaction, member);
            }
        }
        finishIfDone(transaction, commitState);
    }

    private void sendDecision(Transaction transaction, TwoPhaseCommitState.Participant member) {
        boolean commit = transaction.state() == Transaction.State.COMMITTED;
        context.emitEffect(new TransactionEffect.Tell(transaction.id(), member.number, member.participant, commit));
    }

    private void finishIfDone(Transaction transaction, TwoPhaseCommitState commitState) {
        if (commitState.isDone()) {
            end(transaction, commitState);
        }
    }

    private void end(Transaction transaction, TwoPhaseCommitState commitState) {
        transactions.remove(transaction);
        List<TwoPhaseCommitState.CompletionWaiter> settlers = new ArrayList<>(commitState.completionWaiters());
        commitState.completionWaiters().clear();
        settlers.forEach(settler ->
                answers.answer(settler.origin(), new CommandOutcome.Settled(state(transaction), commitState.isDone())));
    }

    /** Rejects the participants that have not been identified yet, because it is too late for them to join. */
    private void rejectUnidentifiedParticipants(TwoPhaseCommitState commitState) {
        for (TwoPhaseCommitState.Participant member : commitState.members()) {
            if (member.progress == TwoPhaseCommitState.Progress.EXAMINED) {
                leave(member, refused(Refusal.CANNOT_JOIN, "the transaction is no longer active"));
            }
        }
    }

    private void leave(TwoPhaseCommitState.Participant member, CommandOutcome outcome) {
        member.progress = TwoPhaseCommitState.Progress.DONE;
        answers.answerAll(member.joiners, outcome);
    }

    private CommandOutcome crashed(Transaction transaction) {
        if (transaction.isActive()) {
            abort(transaction);
        }
        return refused(
                Refusal.CRASH_COUNT,
                "the participant joined again with a different crash count, so it has lost its state for the"
                        + " transaction");
    }

    /** Returns the transaction with this ID, in any state, if this space manages it, and null otherwise. */
    private @Nullable Transaction localTransaction(long id) {
        Transaction transaction = transactions.get(id);
        return transaction == null || transaction.external() != null ? null : transaction;
    }

    private static TwoPhaseCommitState.@Nullable Participant member(@Nullable Transaction transaction, int number) {
        TwoPhaseCommitState commitState = transaction == null ? null : transaction.commitState();
        return commitState == null ? null : commitState.member(number);
    }

    private static TwoPhaseCommitState commitState(Transaction transaction) {
        TwoPhaseCommitState commitState = transaction.commitState();
        if (commitState == null) {
            throw new IllegalStateException(
                    "internal error: two-phase commit was applied to a transaction that does not use it");
        }
        return commitState;
    }

    private static TransactionState state(Transaction transaction) {
        return switch (transaction.state()) {
            case JOINING, ACTIVE -> TransactionState.ACTIVE;
            case VOTING, PREPARED -> TransactionState.VOTING;
            case COMMITTED -> TransactionState.COMMITTED;
            case ABORTED -> TransactionState.ABORTED;
        };
    }

    private static CommandOutcome unknown() {
        return refused(
                Refusal.UNKNOWN_TRANSACTION, "the transaction does not exist, or has already ended; begin a new one");
    }

    private static CommandOutcome refused(Refusal reason, String detail) {
        return new CommandOutcome.Refused(reason, detail);
    }
}
