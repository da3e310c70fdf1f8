package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.ReferenceParts.Waiting;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.session.Transaction.State;
import org.gridspace.server.engine.session.TwoPhaseCommitState;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Operation;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Implements the transaction life cycle of {@link ReferenceSpace}, for session-local, shared and foreign transactions.
 */
final class ReferenceTransactions {
    private static final long A_MINUTE = 60_000;
    static final Polling POLLING = new Polling(20, 150, 250);

    private final ReferenceSpace space;
    private final ReferenceVotes voting;
    private long losses = 1;

    /** The additional state of another manager's transaction. */
    static final class Part {
        final byte[] manager;
        final long number;
        final List<Command.Origin> joiners = new ArrayList<>();

        @Nullable
        String name;

        long crashCount;
        long pause = POLLING.firstMillis();
        long silentSince = Long.MAX_VALUE;
        boolean asked;

        Part(byte[] manager, long number) {
            this.manager = manager;
            this.number = number;
        }
    }

    /** The participants in a transaction that this space manages. */
    static final class Votes {
        final List<TwoPhaseCommitState.Participant> members = new ArrayList<>();
        final List<TwoPhaseCommitState.CompletionWaiter> settlers = new ArrayList<>();
        long until = Long.MAX_VALUE;
    }

    ReferenceTransactions(ReferenceSpace space) {
        this.space = space;
        this.voting = new ReferenceVotes(space, this);
    }

    @Nullable
    CommandOutcome perform(Operation request, Client client) {
        if (request instanceof Request.Commit commit) {
            return commit(commit, client);
        } else if (request instanceof Request.Abort abort) {
            return abort(abort, abort.transaction(), client);
        } else if (request instanceof Request.Begin begin) {
            return begin(begin, client);
        } else if (request instanceof Request.Enlist enlist) {
            return enlist(enlist, client);
        } else if (request instanceof RenewTransactions renew) {
            return renewAll(renew, client);
        }
        return voting.perform(request, client);
    }

    private CommandOutcome renewAll(RenewTransactions renew, Client client) {
        List<CommandOutcome> outcomes = new ArrayList<>();
        for (RenewTransactions.Renewal each : renew.renewals()) {
            var single = new Request.RenewLease(1, LeaseKind.TRANSACTION, each.transaction(), each.leaseMillis());
            outcomes.add(space.leases.renew(single, client));
        }
        return outcomes.stream()
                .filter(CommandOutcome.Refused.class::isInstance)
                .findFirst()
                .orElse(new CommandOutcome.Done());
    }

    private CommandOutcome begin(Request.Begin begin, Client client) {
        long number = begin.transaction();
        if (begin.leaseMillis() <= 0 || number != 0 && !isFree(number)) {
            return refused(Refusal.BAD_REQUEST);
        }
        if (isFull()) {
            return refused(Refusal.LIMIT);
        }
        Deal deal = number == 0
                ? space.newDeal(client, begin.leaseMillis())
                : new Deal(number, null, begin.leaseMillis(), space.later(begin.leaseMillis()));
        space.deals.put(deal.id, deal);
        return ReferenceSpace.kept(client, begin, new CommandOutcome.Begun(deal.id, deal.end));
    }

    private boolean isFree(long number) {
        return number >= 1L << 40 && !space.deals.containsKey(number);
    }

    private boolean isFull() {
        return space.deals.size() >= space.limits.transactions();
    }

    private CommandOutcome commit(Request.Commit commit, Client client) {
        CommandOutcome refusal = space.templates.refusalOfAll(commit.lastWrites());
        if (refusal != null) {
            return refusal;
        }
        Deal deal = space.deal(client, commit.transaction());
        if (deal == null) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        if (deal.foreign != null || deal.votes != null) {
            return refused(Refusal.BAD_REQUEST);
        }
        long[] ids = makeSo(deal, commit.lastWrites());
        return ReferenceSpace.kept(client, commit, new CommandOutcome.Committed(ids));
    }

    CommandOutcome abort(Operation request, long id, Client client) {
        Deal deal = space.deal(client, id);
        if (deal == null) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        if (deal.foreign != null) {
            return refused(Refusal.BAD_REQUEST);
        }
        if (deal.votes != null) {
            voting.decide(deal, false);
        } else {
            applyDecision(deal, false);
        }
        return ReferenceSpace.kept(client, request, new CommandOutcome.Done());
    }

    /** Commits or aborts a transaction, which counts toward the limit until blocked requests have got its entries. */
    void applyDecision(Deal deal, boolean commit) {
        space.deciding++;
        if (commit) {
            makeSo(deal, List.of());
        } else {
            undo(deal);
        }
        space.deciding--;
    }

    /** Commits all operations of a transaction. */
    long[] makeSo(Deal deal, List<NewEntry> lastWrites) {
        return makeSo(
                deal,
                () -> lastWrites.stream()
                        .mapToLong(entry -> space.add(entry).id)
                        .toArray(),
                () -> {});
    }

    /** @param writer adds the last writes and returns their IDs, or 0 for one that it skips */
    long[] makeSo(Deal deal, Supplier<long[]> writer, Runnable beforeEvents) {
        space.claims.countAsStarted(deal);
        space.events.mark();
        space.deals.remove(deal.id);
        endUse(deal);
        List<Item> taken =
                space.items.values().stream().filter(item -> item.taker == deal).toList();
        space.items.values().removeIf(item -> item.taker == deal);
        var written = new TreeSet<Long>();
        for (Item item : space.items.values()) {
            item.readers.remove(deal);
            if (item.writer == deal) {
                item.writer = null;
                written.add(item.id);
            }
        }
        long[] ids = writer.get();
        Arrays.stream(ids).filter(id -> id != 0).forEach(written::add);
        space.history.committed(taken, written, space);
        beforeEvents.run();
        space.events.tell(written);
        space.offerWhatIsFree();
        return ids;
    }

    /** Rolls back all operations of a transaction. */
    void undo(Deal deal) {
        space.events.mark();
        space.deals.remove(deal.id);
        endUse(deal);
        space.history.undone(deal, space.items.values());
        space.items.values().removeIf(item -> item.writer == deal);
        for (Item item : space.items.values()) {
            item.readers.remove(deal);
            if (item.taker == deal && deal.claimed != 0 && !(deal.isReleased && item.id == deal.claimed)) {
                space.claims.turns.giveBack(item);
            }
            item.taker = item.taker == deal ? null : item.taker;
        }
        space.events.tell(Set.of());
        space.offerWhatIsFree();
    }

    void newCrashCount() {
        losses++;
    }

    /** Ends the registrations, match sets and waits that use a transaction. */
    void endUse(Deal deal) {
        space.events.all().values().removeIf(one -> one.deal == deal);
        space.contents.all().values().removeIf(set -> set.deal == deal);
        for (Waiting wait : List.copyOf(space.waiting)) {
            if (wait.deal == deal) {
                space.end(wait, refused(Refusal.UNKNOWN_TRANSACTION));
            }
        }
    }

    void due(Deal deal) {
        if (deal.votes != null) {
            voting.due(deal);
        } else if (deal.foreign == null) {
            space.claims.fail(deal, "its claim has expired");
            undo(deal);
        } else if (deal.state == State.JOINING) {
            giveUp(deal, deal.foreign, Refusal.UNREACHABLE);
        } else {
            deal.foreign.asked = true;
            deal.end = space.later(A_MINUTE);
            space.toDo(new TransactionEffect.Ask(deal.id, deal.foreign.manager, deal.foreign.number));
        }
    }

    // Transactions of other managers

    private CommandOutcome enlist(Request.Enlist enlist, Client client) {
        for (Deal deal : space.deals.values()) {
            Part part = deal.foreign;
            if (part != null && part.number == enlist.id() && Arrays.equals(part.manager, enlist.manager())) {
                return deal.state == State.JOINING ? later(enlist, client, part.joiners) : enlisted(deal);
            }
        }
        if (!isFree(enlist.transaction())) {
            return refused(Refusal.BAD_REQUEST);
        }
        if (isFull()) {
            return refused(Refusal.LIMIT);
        }
        Deal deal = new Deal(enlist.transaction(), null, 0, space.later(A_MINUTE));
        deal.state = State.JOINING;
        deal.foreign = new Part(enlist.manager(), enlist.id());
        space.deals.put(deal.id, deal);
        space.toDo(new TransactionEffect.Identify(deal.id, enlist.manager()));
        return later(enlist, client, deal.foreign.joiners);
    }

    private static CommandOutcome enlisted(Deal deal) {
        return deal.state == State.ACTIVE ? new CommandOutcome.Enlisted(deal.id) : refused(Refusal.UNKNOWN_TRANSACTION);
    }

    static CommandOutcome later(Operation request, Client client, List<Command.Origin> waiting) {
        client.undecided.add(request.sequence());
        waiting.add(new Command.Origin(client.number, request.sequence()));
        return new CommandOutcome.Blocked();
    }

    void answer(List<Command.Origin> waiting, CommandOutcome outcome) {
        waiting.forEach(origin -> answer(origin, outcome));
        waiting.clear();
    }

    void answer(Command.Origin origin, CommandOutcome outcome) {
        Client client = space.clients.get(origin.session());
        if (client != null && client.undecided.remove(origin.sequence())) {
            if (outcome instanceof CommandOutcome.Settled) {
                client.kept.put(origin.sequence(), new ReferenceParts.Kept(outcome));
            }
            space.complete(origin, outcome);
        }
    }

    CommandOutcome apply(TwoPhaseCommitCommand command) {
        if (command instanceof TwoPhaseCommitCommand.PrepareForeign prepare) {
            return prepare(prepare);
        } else if (command instanceof TwoPhaseCommitCommand.EndForeign end) {
            return end(end);
        } else if (command instanceof TwoPhaseCommitCommand.ManagerIs found) {
            identified(found);
        } else if (command instanceof TwoPhaseCommitCommand.Joined joined) {
            joined(space.deals.get(joined.transaction()));
        } else if (command instanceof TwoPhaseCommitCommand.EnlistFailed failure) {
            Deal deal = space.deals.get(failure.transaction());
            if (deal != null && deal.foreign != null && deal.state == State.JOINING) {
                giveUp(deal, deal.foreign, failure.reason());
            }
        } else if (command instanceof TwoPhaseCommitCommand.Answered answered) {
            answered(space.deals.get(answered.transaction()), answered.reply());
        } else {
            voting.apply(command);
        }
        return new CommandOutcome.Done();
    }

    private @Nullable Deal named(String manager, long number) {
        return space.deals.values().stream()
                .filter(deal ->
                        deal.foreign != null && deal.foreign.number == number && manager.equals(deal.foreign.name))
                .findFirst()
                .orElse(null);
    }

    private void identified(TwoPhaseCommitCommand.ManagerIs found) {
        Deal deal = space.deals.get(found.transaction());
        if (deal == null || deal.foreign == null || deal.state != State.JOINING || deal.foreign.name != null) {
            return;
        }
        Part part = deal.foreign;
        Deal known = named(found.name(), part.number);
        if (known == null) {
            part.name = found.name();
            part.crashCount = losses;
            space.toDo(new TransactionEffect.Join(deal.id, found.name(), part.manager, part.number, losses));
        } else {
            space.deals.remove(deal.id);
            if (known.state == State.JOINING && known.foreign != null) {
                known.foreign.joiners.addAll(part.joiners);
            } else {
                answer(part.joiners, enlisted(known));
            }
        }
    }

    private void joined(@Nullable Deal deal) {
        if (deal != null && deal.foreign != null && deal.state == State.JOINING && deal.foreign.name != null) {
            deal.state = State.ACTIVE;
            askLater(deal, deal.foreign);
            answer(deal.foreign.joiners, new CommandOutcome.Enlisted(deal.id));
        }
    }

    private void giveUp(Deal deal, Part part, Refusal reason) {
        space.deals.remove(deal.id);
        answer(part.joiners, refused(reason));
    }

    private void askLater(Deal deal, Part part) {
        long most = part.silentSince == Long.MAX_VALUE
                ? POLLING.longestMillis()
                : Math.min(POLLING.longestMillis(), POLLING.patienceMillis() / 4);
        deal.end = space.later(Math.min(part.pause, most));
        part.pause = Math.min(2 * part.pause, 1_000_000);
    }

    private CommandOutcome prepare(TwoPhaseCommitCommand.PrepareForeign prepare) {
        Deal deal = named(prepare.manager(), prepare.id());
        if (deal == null || deal.foreign == null) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        if (deal.state == State.JOINING) {
            giveUp(deal, deal.foreign, Refusal.UNKNOWN_TRANSACTION);
            return new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.NOT_CHANGED);
        }
        boolean changed = deal.took || space.items.values().stream().anyMatch(item -> item.writer == deal);
        if (!changed || prepare.commit()) {
            makeSo(deal, List.of());
            return new CommandOutcome.Promised(
                    changed ? TwoPhaseCommitCommand.Vote.COMMITTED : TwoPhaseCommitCommand.Vote.NOT_CHANGED);
        }
        if (deal.state == State.ACTIVE) {
            endUse(deal);
            deal.state = State.PREPARED;
            deal.foreign.pause = POLLING.firstMillis();
            askLater(deal, deal.foreign);
        }
        return new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.PREPARED);
    }

    private CommandOutcome end(TwoPhaseCommitCommand.EndForeign end) {
        Deal deal = named(end.manager(), end.id());
        if (deal == null || deal.foreign == null || end.commit() && deal.state != State.PREPARED) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        if (end.commit()) {
            makeSo(deal, List.of());
        } else if (deal.state == State.JOINING) {
            giveUp(deal, deal.foreign, Refusal.UNKNOWN_TRANSACTION);
        } else {
            undo(deal);
        }
        return new CommandOutcome.Done();
    }

    private void answered(@Nullable Deal deal, TwoPhaseCommitCommand.ManagerReply says) {
        if (deal == null || deal.foreign == null || !deal.foreign.asked) {
            return;
        }
        Part part = deal.foreign;
        part.asked = false;
        boolean prepared = deal.state == State.PREPARED;
        switch (says) {
            case COMMITTED -> {
                if (prepared) {
                    makeSo(deal, List.of());
                } else {
                    losses++;
                    undo(deal);
                }
            }
            case ABORTED -> undo(deal);
            case OPEN -> {
                part.silentSince = Long.MAX_VALUE;
                askLater(deal, part);
            }
            case NOTHING -> {
                part.silentSince = Math.min(part.silentSince, space.now());
                if (!prepared && space.now() - part.silentSince >= POLLING.patienceMillis()) {
                    losses++;
                    undo(deal);
                } else {
                    askLater(deal, part);
                }
            }
        }
    }
}
