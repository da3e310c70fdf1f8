package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.ReferenceParts.Kept;
import org.gridspace.server.engine.ReferenceParts.Waiting;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * A naive reference model of a space that follows the specification literally, with linear search and no indexes.
 * {@link EngineModelTest} compares the engine with it.
 */
final class ReferenceSpace {
    private static final long NEVER = Long.MAX_VALUE;

    final EngineLimits limits;
    final List<EntryType> types = new ArrayList<>(List.of(EntryType.ANY));
    final TreeMap<Long, Item> items = new TreeMap<>();
    final TreeMap<Long, Deal> deals = new TreeMap<>();
    /** The transactions that are missing from {@code deals} only while their entries are offered. They still count toward the limit. */
    int deciding;

    final TreeMap<Long, Client> clients = new TreeMap<>();
    final List<Waiting> waiting = new ArrayList<>();
    final ReferenceTemplates templates;
    final ReferenceEvents events = new ReferenceEvents(this);
    final ReferenceContents contents = new ReferenceContents(this);
    private final ReferenceSessions service = new ReferenceSessions(this);
    private final ReferenceBatches batches = new ReferenceBatches(this);
    final ReferenceTransactions transactions = new ReferenceTransactions(this);
    final ReferenceTakes takes = new ReferenceTakes(this);
    final ReferenceLeases leases = new ReferenceLeases(this);
    final ReferenceClaims claims = new ReferenceClaims(this);
    final ReferenceHistory history = new ReferenceHistory();
    private Completions completions = (request, outcome) -> {};
    private long now;
    long lastItem;
    private long lastDeal;

    ReferenceSpace(EngineLimits limits) {
        this.limits = limits;
        this.templates = new ReferenceTemplates(types, limits, takes::level);
    }

    CommandOutcome apply(Command command, long nowMillis, Completions receiver) {
        now = Math.max(now, nowMillis);
        completions = receiver;
        history.actor = command.session();
        if (command instanceof ServiceCommand.BeginTerm) {
            beginTerm();
        }
        expire();
        claims.serveClaims();
        endThoseWithoutHope();
        CommandOutcome outcome = command instanceof Command.OfSession request
                ? numbered(request)
                : command instanceof TwoPhaseCommitCommand found ? transactions.apply(found) : service.apply(command);
        claims.serveClaims();
        endThoseWithoutHope();
        return outcome;
    }

    long nextDeadlineMillis() {
        long next = claims.nextDeadlineMillis();
        for (Item item : items.values()) {
            next = Math.min(next, item.end);
        }
        for (Deal deal : deals.values()) {
            next = Math.min(next, deal.end);
        }
        for (Client client : clients.values()) {
            next = Math.min(next, client.end);
        }
        for (Waiting wait : waiting) {
            next = Math.min(next, wait.end);
        }
        for (ReferenceEvents.Listening one : events.all().values()) {
            next = Math.min(next, one.endsAt());
        }
        for (ReferenceContents.Set set : contents.all().values()) {
            next = Math.min(next, set.end);
        }
        return next;
    }

    List<Long> entries() {
        return List.copyOf(items.keySet());
    }

    int entryCount() {
        return items.size();
    }

    List<Long> transactions(long session) {
        return deals.values().stream()
                .filter(deal -> deal.client == null || deal.client.number == session)
                .map(deal -> deal.id)
                .toList();
    }

    long attachment(long session) {
        return clients.containsKey(session) ? clients.get(session).attachment : 1;
    }

    List<Long> sessions() {
        return List.copyOf(clients.keySet());
    }

    List<Long> blocked(long session) {
        return waiting.stream()
                .filter(wait -> wait.client.number == session)
                .map(Waiting::sequence)
                .toList();
    }

    List<Long> receipts(long session) {
        Client client = clients.get(session);
        return client == null ? List.of() : List.copyOf(client.kept.keySet());
    }

    private void beginTerm() {
        for (Client client : clients.values()) {
            takes.detach(client);
            client.end = later(client.lease);
        }
        List<Deal> inUse = deals.values().stream()
                .filter(deal -> deal.state == Transaction.State.ACTIVE)
                .toList();
        for (Deal deal : inUse) {
            deal.end = deal.foreign == null ? Math.max(deal.end, later(deal.lease)) : deal.end;
        }
        expireLeases();
        transactions.newCrashCount();
        inUse.stream().filter(deal -> deal.foreign != null).forEach(transactions::undo);
    }

    private void expireLeases() {
        history.expire(this);
        items.values().stream().filter(item -> item.end <= now).forEach(takes::ended);
        items.values().removeIf(item -> item.end <= now);
        claims.absent.values().removeIf(item -> item.end <= now);
        events.all().values().removeIf(one -> one.endsAt() <= now);
        contents.all().values().removeIf(set -> set.end <= now);
    }

    private void expire() {
        if (nextDeadlineMillis() > now) {
            return;
        }
        expireLeases();
        Deal deal;
        while ((deal = deals.values().stream()
                        .filter(due -> due.end <= now)
                        .min(Comparator.comparingLong((Deal due) -> due.end).thenComparingLong(due -> due.id))
                        .orElse(null))
                != null) {
            transactions.due(deal);
        }
        Client client;
        while ((client = clients.values().stream()
                        .filter(due -> due.end <= now)
                        .min(Comparator.comparingLong((Client due) -> due.end).thenComparingLong(due -> due.number))
                        .orElse(null))
                != null) {
            claims.failAll(client);
            end(client, true);
        }
        claims.releaseDue();
        for (Waiting wait : List.copyOf(waiting)) {
            if (wait.end <= now) {
                end(wait, new CommandOutcome.NothingFound());
            }
        }
    }

    /** An "if exists" request waits only while every match is locked by another transaction. */
    private void endThoseWithoutHope() {
        for (Waiting wait : List.copyOf(waiting)) {
            if (wait.kind.ifExists() && wait.isWanted() && !hasHope(wait)) {
                end(wait, new CommandOutcome.NothingFound());
            }
        }
    }

    private CommandOutcome numbered(Command.OfSession command) {
        Operation request = command.request();
        Client client = clients.get(command.session());
        if (client == null) {
            return refused(Refusal.SESSION_ENDED);
        }
        renew(client);
        long sequence = request.sequence();
        if (sequence < 1) {
            return refused(Refusal.BAD_REQUEST);
        }
        if (sequence <= client.floor || client.finished.contains(sequence)) {
            return refused(Refusal.STALE_SEQUENCE);
        }
        Waiting wait = waitOf(client, sequence);
        if (wait != null || client.undecided.contains(sequence)) {
            if (wait != null && client.attached && !wait.isWanted()) {
                wait.attachment = client.attachment;
                retry(wait);
            }
            return new CommandOutcome.Blocked();
        }
        if (client.kept.containsKey(sequence)) {
            return client.kept.get(sequence).outcome();
        }
        boolean givesBack = request instanceof Request.Withdraw
                || request instanceof ClaimRequest.Release
                || request instanceof Request.Abort && takes.level() >= 7;
        if (isFull(client) && !givesBack) {
            return refused(Refusal.LIMIT);
        }
        return perform(request, client);
    }

    private boolean isFull(Client client) {
        long open = client.kept.size()
                + client.undecided.size()
                + waiting.stream().filter(wait -> wait.client == client).count();
        long bytes = 0;
        for (Kept kept : client.kept.values()) {
            bytes += ReferenceTemplates.bytesOf(ReferenceClaims.withoutAttempts(kept.outcome()));
        }
        return open >= limits.receiptsASession() || bytes >= limits.receiptBytesASession();
    }

    private CommandOutcome perform(Operation request, Client client) {
        if (request instanceof Request.Match match) {
            return match(match, client);
        } else if (request instanceof Request.Write write) {
            return write(write, client);
        } else if (request instanceof Request.RenewLease renew) {
            return leases.renew(renew, client);
        } else if (request instanceof Request.CancelLease cancel) {
            return leases.cancel(cancel, client);
        } else if (request instanceof ClaimRequest claim) {
            return claims.perform(claim, client);
        } else if (request instanceof Request.Withdraw withdraw) {
            Waiting wait = waitOf(client, withdraw.matchSequence());
            if (wait != null) {
                end(wait, new CommandOutcome.Withdrawn());
            }
            return new CommandOutcome.Done();
        }
        CommandOutcome outcome = transactions.perform(request, client);
        return outcome == null ? batches.perform(request, client) : outcome;
    }

    private CommandOutcome match(Request.Match match, Client client) {
        EncodedTemplate template = match.template();
        boolean holds = match.holdMillis() > 0;
        boolean badHold = holds && (match.transaction() != 0 || !match.kind().takes());
        if (match.timeoutMillis() < 0 || match.holdMillis() < 0 || badHold) {
            return refused(Refusal.BAD_REQUEST);
        }
        CommandOutcome refusal = templates.refusalOf(List.of(template));
        if (refusal != null) {
            return refusal;
        }
        Deal deal = deal(client, match.transaction());
        if (match.transaction() != 0 && deal == null) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        if (holds && deals.size() >= limits.transactions()) {
            return refused(Refusal.LIMIT);
        }
        var wait = new Waiting(match, client, deal);
        Item item = first(wait, template);
        if (item != null) {
            return deliver(wait, item);
        }
        if (match.timeoutMillis() == 0 || match.kind().ifExists() && !hasHope(wait)) {
            return new CommandOutcome.NothingFound();
        }
        return block(wait, match.timeoutMillis());
    }

    CommandOutcome block(Waiting wait, long timeout) {
        long bytes = waiting.stream()
                .mapToLong(other -> ReferenceTemplates.bytesOf(other.templates))
                .sum();
        if (waiting.size() >= limits.waits() || bytes >= limits.templateBytes()) {
            return refused(Refusal.LIMIT);
        }
        wait.end = later(timeout);
        waiting.add(wait);
        return new CommandOutcome.Blocked();
    }

    private CommandOutcome write(Request.Write write, Client client) {
        CommandOutcome refusal = templates.refusalOfAll(List.of(write.entry()));
        Deal deal = deal(client, write.transaction());
        if (refusal != null) {
            return refusal;
        }
        if (write.transaction() != 0 && deal == null) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        }
        Item item = write(List.of(write.entry()), deal).get(0);
        return kept(client, write, new CommandOutcome.Written(item.id, item.end));
    }

    List<Item> write(List<NewEntry> entries, @Nullable Deal deal) {
        events.mark();
        List<Item> written = entries.stream().map(this::add).toList();
        written.forEach(item -> item.writer = deal);
        written.forEach(item -> history.note(item, Story.Kind.WRITTEN, history.actor));
        events.tell(written.stream().map(item -> item.id).collect(Collectors.toSet()));
        offerWhatIsFree();
        return written;
    }

    void end(Client client, boolean givingBack) {
        clients.remove(client.number);
        client.attached = false;
        events.end(client, givingBack && takes.level() >= 2);
        contents.all().values().removeIf(set -> set.client == client);
        for (Waiting wait : List.copyOf(waiting)) {
            if (wait.client == client) {
                end(wait, refused(Refusal.SESSION_ENDED));
            }
        }
        for (Deal deal : List.copyOf(deals.values())) {
            if (deal.client == client) {
                transactions.undo(deal);
            }
        }
        events.mark();
        takes.end(client, givingBack);
        events.tell(Set.of());
        offerWhatIsFree();
    }

    void end(Waiting wait, CommandOutcome outcome) {
        waiting.remove(wait);
        if (outcome instanceof CommandOutcome.NothingFound || outcome instanceof CommandOutcome.Withdrawn) {
            wait.client.kept.put(wait.origin.sequence(), new Kept(outcome));
        }
        completions.completed(wait.origin, outcome);
    }

    /**
     * Offers each entry, oldest first, to all eligible reads and then to the oldest eligible take. If that take searches
     * itself, the takes do so once all entries have been offered.
     */
    void offerWhatIsFree() {
        if (waiting.isEmpty()) {
            return;
        }
        var deferred = new ArrayList<Item>();
        for (Item item : List.copyOf(items.values())) {
            for (Waiting wait : List.copyOf(waiting)) {
                if (!wait.kind.takes()
                        && mayHave(wait, item)
                        && (!searchesItself(wait) || item == first(wait, wait.templates.get(0)))) {
                    satisfy(wait, item);
                }
            }
            for (Waiting wait : List.copyOf(waiting)) {
                if (wait.kind.takes()
                        && mayHave(wait, item)
                        && (searchesItself(wait) ? deferred.add(item) : give(wait, item))) {
                    break;
                }
            }
        }
        for (Waiting wait : List.copyOf(waiting)) {
            if (!wait.gathered.isEmpty()) {
                end(wait, batches.deliver(wait));
            }
        }
        for (Item item : deferred) {
            for (Waiting wait : List.copyOf(waiting)) {
                if (wait.kind.takes() && items.containsKey(item.id) && mayHave(wait, item)) {
                    retry(wait);
                }
            }
        }
    }

    /** Returns whether a blocked request chooses among all entries that have become free. */
    private boolean searchesItself(Waiting wait) {
        boolean isOrdered = wait.templates.stream()
                .flatMap(template -> template.conditions().stream())
                .anyMatch(condition -> condition.comparison() != Comparison.NOT_EQUAL);
        return wait.claim != null || isOrdered && takes.level() >= FeatureLevel.CONSUMERS;
    }

    /** Gives an entry to a take. A batch collects entries until one does not fit, and is then skipped. */
    private boolean give(Waiting wait, Item item) {
        if (wait.most == 0) {
            satisfy(wait, item);
            return true;
        }
        wait.closed = !templates.hasRoom(wait.gathered, wait.most, item);
        if (!wait.closed) {
            takeOut(wait, item);
        }
        return !wait.closed;
    }

    private boolean mayHave(Waiting wait, Item item) {
        return wait.isWanted()
                && !wait.closed
                && claims.isOffered(item, wait)
                && templates.matchesAny(wait.templates, item)
                && isFree(item, wait.kind.takes(), wait.deal);
    }

    /** Retries a blocked request after its client has reconnected. */
    void retry(Waiting wait) {
        if (wait.most > 0) {
            CommandOutcome outcome = wait.claim == null ? batches.takeNow(wait) : claims.claimNow(wait, wait.claim);
            if (outcome != null) {
                end(wait, outcome);
            }
            return;
        }
        Item item = first(wait, wait.templates.get(0));
        if (item != null) {
            satisfy(wait, item);
        } else if (wait.kind.ifExists() && !hasHope(wait)) {
            end(wait, new CommandOutcome.NothingFound());
        }
    }

    private void satisfy(Waiting wait, Item item) {
        waiting.remove(wait);
        completions.completed(wait.origin, deliver(wait, item));
    }

    private CommandOutcome deliver(Waiting wait, Item item) {
        Deal deal = wait.hold > 0 ? newDeal(wait.client, wait.hold) : wait.deal;
        long held = wait.hold > 0 ? lastDeal : 0;
        var found = new CommandOutcome.Found(item.id, item.type, item.packed, held);
        if (!wait.kind.takes()) {
            lock(item, deal);
            if (deal != null) {
                wait.client.kept.put(wait.sequence(), new Kept(found));
            }
            return found;
        }
        wait.client.kept.put(wait.sequence(), deal == null ? new Kept(found, item.end) : new Kept(found));
        take(item, deal, wait.client);
        return found;
    }

    /** Takes an entry and adds it to a batch. */
    void takeOut(Waiting wait, Item item) {
        wait.gathered.add(item);
        take(item, wait.deal, wait.client);
    }

    void take(Item item, @Nullable Deal deal, Client client) {
        history.taken(item, deal, client);
        if (deal == null || item.writer == deal) {
            items.remove(item.id);
        } else {
            item.taker = deal;
            deal.took = true;
        }
    }

    void lock(Item item, @Nullable Deal deal) {
        if (deal != null && item.writer != deal && !item.readers.contains(deal)) {
            item.readers.add(deal);
            history.note(item, Story.Kind.READ);
        }
    }

    /** Returns the entry that a request would get with this template now, or null. */
    @Nullable
    Item first(Waiting wait, EncodedTemplate template) {
        return items.values().stream()
                .filter(item -> templates.matches(template, item) && isFree(item, wait.kind.takes(), wait.deal))
                .min(templates.order(template))
                .orElse(null);
    }

    /** Returns whether a matching entry exists that is only locked by another transaction. */
    private boolean hasHope(Waiting wait) {
        for (Item item : items.values()) {
            boolean mine = wait.deal != null && item.taker == wait.deal;
            if (!mine && templates.matchesAny(wait.templates, item)) {
                return true;
            }
        }
        return claims.absent.values().stream()
                .anyMatch(item -> item.isRetrying && templates.matchesAny(wait.templates, item));
    }

    static boolean isFree(Item item, boolean takes, @Nullable Deal deal) {
        if (item.writer != null) {
            return item.writer == deal;
        }
        return item.taker == null && (!takes || item.readers.stream().allMatch(reader -> reader == deal));
    }

    Item add(NewEntry entry) {
        return put(++lastItem, entry.typeId(), entry.fields(), later(entry.leaseMillis()));
    }

    /** Puts an entry back under its original ID. */
    Item put(FoundEntry entry, long end) {
        Item item = put(entry.entryId(), entry.typeId(), entry.fields(), end);
        claims.turns.giveBack(item);
        return item;
    }

    private Item put(long id, int type, byte[] fields, long end) {
        var item = new Item(id, type, fields, types.get(type).fieldCount(), end);
        items.put(id, item);
        return item;
    }

    Deal newDeal(Client client, long lease) {
        var deal = new Deal(++lastDeal, client, lease, later(lease));
        deals.put(deal.id, deal);
        return deal;
    }

    @Nullable
    Deal deal(Client client, long id) {
        Deal deal = deals.get(id);
        boolean mine = deal != null && (deal.client == null || deal.client == client);
        return mine && deal.state == Transaction.State.ACTIVE ? deal : null;
    }

    private @Nullable Waiting waitOf(Client client, long sequence) {
        return waiting.stream()
                .filter(wait -> wait.client == client && wait.sequence() == sequence)
                .findFirst()
                .orElse(null);
    }

    static CommandOutcome kept(Client client, Operation request, CommandOutcome outcome) {
        client.kept.put(request.sequence(), new Kept(outcome));
        return outcome;
    }

    void renew(Client client) {
        client.end = later(client.lease);
    }

    void complete(Command.Origin origin, CommandOutcome outcome) {
        completions.completed(origin, outcome);
    }

    void toDo(TransactionEffect effect) {
        completions.onEffect(effect);
    }

    long now() {
        return now;
    }

    void happen(Completions.Event event) {
        completions.onEvent(event);
    }

    long later(long millis) {
        return millis > NEVER - now ? NEVER : now + millis;
    }

    static CommandOutcome refused(Refusal reason) {
        return new CommandOutcome.Refused(reason, "");
    }
}
