package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.util.Arrays;
import java.util.List;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceTransactions.Votes;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.session.Transaction.State;
import org.gridspace.server.engine.session.TwoPhaseCommitState;
import org.gridspace.server.engine.session.TwoPhaseCommitState.Participant;
import org.gridspace.server.engine.session.TwoPhaseCommitState.Progress;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Implements two-phase commit with remote participants for {@link ReferenceSpace}. */
final class ReferenceVotes {
    private static final long A_MINUTE = 60_000;

    private final ReferenceSpace space;
    private final ReferenceTransactions transactions;

    ReferenceVotes(ReferenceSpace space, ReferenceTransactions transactions) {
        this.space = space;
        this.transactions = transactions;
    }

    @Nullable
    CommandOutcome perform(Operation request, Client client) {
        if (request instanceof Request.Join join) {
            return join(join, client);
        } else if (request instanceof Request.Settle settle) {
            return settle(settle, client);
        } else if (request instanceof Request.GetState get) {
            Deal deal = own(get.transaction());
            return deal == null ? refused(Refusal.UNKNOWN_TRANSACTION) : new CommandOutcome.StateIs(state(deal));
        }
        return null;
    }

    private @Nullable Deal own(long id) {
        Deal deal = space.deals.get(id);
        return deal == null || deal.foreign != null ? null : deal;
    }

    private static TransactionState state(Deal deal) {
        return TransactionState.valueOf(deal.state.name());
    }

    private CommandOutcome join(Request.Join join, Client client) {
        Deal deal = space.deal(client, join.transaction());
        if (deal == null) {
            return refused(own(join.transaction()) == null ? Refusal.UNKNOWN_TRANSACTION : Refusal.CANNOT_JOIN);
        }
        if (deal.client != null || deal.foreign != null) {
            return refused(Refusal.CANNOT_JOIN);
        }
        Votes votes = deal.votes == null ? new Votes() : deal.votes;
        deal.votes = votes;
        for (Participant member : votes.members) {
            boolean same = Arrays.equals(member.participant, join.participant());
            if (same && member.progress != Progress.DONE) {
                if (member.crashCount != join.crashCount()) {
                    return crash(deal);
                }
                return member.progress == Progress.EXAMINED
                        ? ReferenceTransactions.later(join, client, member.joiners)
                        : ReferenceSpace.kept(client, join, new CommandOutcome.Done());
            }
        }
        if (votes.members.size() >= 100) {
            return refused(Refusal.LIMIT);
        }
        var member = new Participant(votes.members.size(), join.participant(), join.crashCount());
        votes.members.add(member);
        space.toDo(new TransactionEffect.Examine(deal.id, member.number, member.participant));
        return ReferenceTransactions.later(join, client, member.joiners);
    }

    private CommandOutcome crash(Deal deal) {
        if (deal.state == State.ACTIVE) {
            decide(deal, false);
        }
        return refused(Refusal.CRASH_COUNT);
    }

    private CommandOutcome settle(Request.Settle settle, Client client) {
        Deal deal = own(settle.transaction());
        if (settle.waitMillis() < 0) {
            return refused(Refusal.BAD_REQUEST);
        }
        if (deal == null || deal.client != null && deal.client != client) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        if (deal.state == State.COMMITTED && !settle.commit()) {
            return refused(Refusal.CANNOT_ABORT);
        }
        if (deal.state == State.ABORTED && settle.commit()) {
            return refused(Refusal.CANNOT_COMMIT);
        }
        if (deal.votes == null) {
            transactions.applyDecision(deal, settle.commit());
            TransactionState end = settle.commit() ? TransactionState.COMMITTED : TransactionState.ABORTED;
            return ReferenceSpace.kept(client, settle, new CommandOutcome.Settled(end, true));
        }
        if (deal.state == State.ACTIVE && settle.commit()) {
            ask(deal, deal.votes);
        } else if (deal.state == State.ACTIVE || deal.state == State.VOTING && !settle.commit()) {
            decide(deal, false);
        }
        boolean over = !space.deals.containsValue(deal);
        if (over || settle.waitMillis() == 0) {
            return ReferenceSpace.kept(client, settle, new CommandOutcome.Settled(state(deal), over));
        }
        deal.votes.settlers.add(new TwoPhaseCommitState.CompletionWaiter(
                new Command.Origin(client.number, settle.sequence()), space.later(settle.waitMillis())));
        client.undecided.add(settle.sequence());
        setEnd(deal, deal.votes);
        return new CommandOutcome.Blocked();
    }

    private static void setEnd(Deal deal, Votes votes) {
        deal.end = votes.until;
        votes.settlers.forEach(settler -> deal.end = Math.min(deal.end, settler.untilMillis()));
    }

    private void ask(Deal deal, Votes votes) {
        transactions.endUse(deal);
        dropStrangers(votes);
        if (votes.members.stream().noneMatch(member -> member.progress == Progress.JOINED)) {
            decide(deal, true);
            return;
        }
        deal.state = State.VOTING;
        votes.until = space.later(A_MINUTE);
        setEnd(deal, votes);
        for (Participant member : votes.members) {
            if (member.progress == Progress.JOINED) {
                space.toDo(new TransactionEffect.Prepare(deal.id, member.number, member.participant));
            }
        }
    }

    void decide(Deal deal, boolean commit) {
        Votes votes = votes(deal);
        dropStrangers(votes);
        transactions.applyDecision(deal, commit);
        deal.state = commit ? State.COMMITTED : State.ABORTED;
        space.deals.put(deal.id, deal);
        votes.until = commit ? Long.MAX_VALUE : space.later(A_MINUTE);
        setEnd(deal, votes);
        for (Participant member : votes.members) {
            if (member.progress != Progress.DONE) {
                space.toDo(new TransactionEffect.Tell(deal.id, member.number, member.participant, commit));
            }
        }
        endIfAllKnow(deal, votes);
    }

    private void endIfAllKnow(Deal deal, Votes votes) {
        if (votes.members.stream().allMatch(member -> member.progress == Progress.DONE)) {
            end(deal, votes, true);
        }
    }

    private void end(Deal deal, Votes votes, boolean all) {
        space.deals.remove(deal.id);
        votes.settlers.forEach(
                settler -> transactions.answer(settler.origin(), new CommandOutcome.Settled(state(deal), all)));
        votes.settlers.clear();
    }

    private void dropStrangers(Votes votes) {
        for (Participant member : votes.members) {
            if (member.progress == Progress.EXAMINED) {
                member.progress = Progress.DONE;
                transactions.answer(member.joiners, refused(Refusal.CANNOT_JOIN));
            }
        }
    }

    void due(Deal deal) {
        Votes votes = votes(deal);
        if (deal.state == State.ACTIVE || deal.state == State.VOTING && votes.until <= space.now()) {
            boolean wasActive = deal.state == State.ACTIVE;
            decide(deal, false);
            if (wasActive) {
                return;
            }
        } else if (deal.state == State.ABORTED && votes.until <= space.now()) {
            end(deal, votes, false);
            return;
        }
        for (TwoPhaseCommitState.CompletionWaiter settler : List.copyOf(votes.settlers)) {
            if (settler.untilMillis() <= space.now()) {
                votes.settlers.remove(settler);
                transactions.answer(settler.origin(), new CommandOutcome.Settled(state(deal), false));
            }
        }
        setEnd(deal, votes);
    }

    void apply(TwoPhaseCommitCommand command) {
        if (command instanceof TwoPhaseCommitCommand.MemberIs found) {
            examined(found);
        } else if (command instanceof TwoPhaseCommitCommand.MemberRefused refusal) {
            Participant member = member(refusal.transaction(), refusal.member());
            if (member != null && member.progress == Progress.EXAMINED) {
                member.progress = Progress.DONE;
                transactions.answer(member.joiners, refused(Refusal.CANNOT_JOIN));
            }
        } else if (command instanceof TwoPhaseCommitCommand.Voted vote) {
            voted(vote);
        } else if (command instanceof TwoPhaseCommitCommand.Told told) {
            Deal deal = own(told.transaction());
            Participant member = member(told.transaction(), told.member());
            if (deal != null && member != null && (deal.state == State.COMMITTED || deal.state == State.ABORTED)) {
                member.progress = Progress.DONE;
                endIfAllKnow(deal, votes(deal));
            }
        }
    }

    private void examined(TwoPhaseCommitCommand.MemberIs found) {
        Deal deal = own(found.transaction());
        Participant member = member(found.transaction(), found.member());
        if (deal == null || member == null || member.progress != Progress.EXAMINED) {
            return;
        }
        for (Participant known : votes(deal).members) {
            if (found.name().equals(known.name) && known.progress != Progress.DONE) {
                member.progress = Progress.DONE;
                boolean same = known.crashCount == member.crashCount;
                transactions.answer(member.joiners, same ? new CommandOutcome.Done() : crash(deal));
                return;
            }
        }
        member.name = found.name();
        member.progress = Progress.JOINED;
        transactions.answer(member.joiners, new CommandOutcome.Done());
    }

    private void voted(TwoPhaseCommitCommand.Voted vote) {
        Deal deal = own(vote.transaction());
        Participant member = member(vote.transaction(), vote.member());
        if (deal == null || member == null || deal.state != State.VOTING || member.progress != Progress.JOINED) {
            return;
        }
        boolean can = vote.vote() == TwoPhaseCommitCommand.Vote.PREPARED
                || vote.vote() == TwoPhaseCommitCommand.Vote.NOT_CHANGED;
        member.progress = vote.vote() == TwoPhaseCommitCommand.Vote.PREPARED ? Progress.PREPARED : Progress.DONE;
        if (!can) {
            decide(deal, false);
        } else if (votes(deal).members.stream().noneMatch(other -> other.progress == Progress.JOINED)) {
            decide(deal, true);
        }
    }

    private @Nullable Participant member(long transaction, int number) {
        Deal deal = own(transaction);
        List<Participant> members = deal == null || deal.votes == null ? List.of() : deal.votes.members;
        return number < 0 || number >= members.size() ? null : members.get(number);
    }

    private static Votes votes(Deal deal) {
        if (deal.votes == null) {
            throw new AssertionError("no participants");
        }
        return deal.votes;
    }
}
