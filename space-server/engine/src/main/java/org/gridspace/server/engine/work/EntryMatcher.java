package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongIterable;
import it.unimi.dsi.fastutil.longs.LongIterator;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WatcherBucket;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.EntryBatch;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.MatchParameters;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Matches read and take requests with entries. A new request either finds an entry or blocks, and an entry that becomes
 * available is given to the blocked requests.
 *
 * <p>Code that makes entries available must call {@link #offer}. Removed entries are handled by {@link #processRemovals}, which
 * runs at the end of the command.
 */
public final class EntryMatcher {
    private static final List<MatchKind> READS = List.of(MatchKind.READ, MatchKind.READ_IF_EXISTS);
    private static final List<MatchKind> IF_EXISTS = List.of(MatchKind.READ_IF_EXISTS, MatchKind.TAKE_IF_EXISTS);
    private static final int MAX_NOTED_QUERIES = 2048;

    private final EntryStore store;
    private final BlockedRequestTable waits;
    private final TransactionTable transactions;
    private final ApplyContext context;
    private final EngineLimits limits;
    private final BlockedRequestFinder finder;
    private final EntryDelivery delivery;
    private final LongFunction<String> names;
    private final List<RemovedEntry> gone = new ArrayList<>();
    private final List<BlockedRequest> gatherers = new ArrayList<>();

    private final LongArrayList deferred = new LongArrayList(); // see searchesItself
    private final Map<BlockedRequest, Long> choices = new HashMap<>(); // see offerToRead
    private final Set<WatcherBucket<BlockedRequest>> changedLines = new LinkedHashSet<>(); // see serveClaims

    private record RemovedEntry(TypeNode type, byte[] fields) {}

    EntryMatcher(
            EntryStore store,
            BlockedRequestTable waits,
            TransactionTable transactions,
            ApplyContext context,
            EngineLimits limits,
            HistoryRecorder history) {
        this.store = store;
        this.waits = waits;
        this.transactions = transactions;
        this.context = context;
        this.limits = limits;
        this.names = history::nameOf;
        this.finder = new BlockedRequestFinder(store, transactions);
        this.delivery = new EntryDelivery(store, transactions, context, limits, history, this::beforeRemoval);
        store.groups().onChange(this::noteChange);
    }

    /** Answers a read or take immediately, or blocks it. */
    public CommandOutcome match(
            Request.Match request, CompiledTemplate pattern, SessionState session, @Nullable Transaction transaction) {
        MatchParameters parameters = MatchParameters.of(request, session);
        if (request.holdMillis() > 0 && transactions.isFull()) {
            return CommandOutcome.Refused.TOO_MANY_TRANSACTIONS;
        }
        if (parameters.takes()) {
            noteTaker(session, pattern, parameters);
        }
        long id = store.find(pattern, parameters.takes(), transaction);
        if (id >= 0) {
            return delivery.deliver(parameters, session, transaction, id);
        }
        if (request.timeoutMillis() == 0
                || request.kind().ifExists() && !store.isBlocked(pattern, parameters.takes(), transaction)) {
            return new CommandOutcome.NothingFound();
        }
        return waitFor(request, parameters, List.of(pattern), session, transaction);
    }

    /** Takes or claims the matching entries that are available now, or blocks until there is at least one. */
    CommandOutcome takeBatch(
            Operation.Waiting request,
            MatchParameters parameters,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction) {
        patterns.forEach(each -> noteTaker(session, each, parameters));
        EntryBatch batch = delivery.take(parameters, patterns, session, transaction);
        if (!batch.isEmpty()) {
            return delivery.deliver(parameters, session, transaction, batch);
        }
        return request.timeoutMillis() == 0
                ? new CommandOutcome.NothingFound()
                : waitFor(request, parameters, patterns, session, transaction);
    }

    private CommandOutcome waitFor(
            Operation.Waiting request,
            MatchParameters parameters,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction) {
        if (waits.isFull()) {
            return CommandOutcome.Refused.TOO_MANY_WAITING;
        }
        waits.add(
                parameters,
                patterns,
                session,
                transaction,
                SpaceTime.after(context.nowMillis(), request.timeoutMillis()));
        return new CommandOutcome.Blocked();
    }

    /**
     * Searches for entries for a blocked request that was inactive and may have missed some. If the request is still
     * blocked, adds it to the template index again.
     */
    public void retry(BlockedRequest wait) {
        MatchParameters parameters = wait.parameters();
        if (parameters.isBatch()) {
            EntryBatch batch = delivery.take(parameters, wait.patterns(), wait.session(), wait.transaction());
            if (batch.isEmpty()) {
                waits.list(wait);
            } else {
                end(wait, delivery.deliver(parameters, wait.session(), wait.transaction(), batch));
            }
            return;
        }
        long id = store.find(wait.pattern(0), parameters.takes(), wait.transaction());
        if (id >= 0) {
            satisfy(wait, id);
        } else if (parameters.kind().ifExists()
                && !store.isBlocked(wait.pattern(0), parameters.takes(), wait.transaction())) {
            endWithoutEntry(wait, new CommandOutcome.NothingFound());
        } else {
            waits.list(wait);
        }
    }

    /**
     * Offers newly available entries to the blocked requests: every matching read gets a copy, and the oldest matching
     * take gets the entry. Each entry must be either in the store of visible entries or in no store; if it is not
     * taken, it is visible afterwards. A blocked batch take receives all entries of one call for which it is the oldest
     * matching take. From feature level 6, a request with a range or an order gets the lowest entries of the call.
     */
    void offer(LongIterable ids) {
        for (LongIterator each = ids.iterator(); each.hasNext(); ) {
            offer(each.nextLong(), ids);
        }
        endOffer(null);
    }

    /** @param writer the transaction whose uncommitted writes were offered, or null */
    private void endOffer(@Nullable Transaction writer) {
        endGathering();
        for (int i = 0; i < deferred.size(); i++) {
            offerDeferred(deferred.getLong(i), writer);
        }
        deferred.clear();
        choices.clear();
    }

    /** Returns whether a blocked take chooses its entries itself, once all offered entries have become available. */
    private boolean searchesItself(BlockedRequest taker) {
        return taker.parameters().claims() != null || wantsLowest(taker);
    }

    private boolean wantsLowest(BlockedRequest wait) {
        boolean isOrdered = false;
        for (int i = 0; i < wait.patternCount(); i++) {
            isOrdered |= wait.pattern(i).isOrdered();
        }
        return isOrdered && context.level() >= FeatureLevel.CONSUMERS;
    }

    /** A read cannot search afterwards as a take does, because a take may have removed the lowest entry by then. */
    private void offerToRead(BlockedRequest read, long id, LongIterable offered) {
        if (!wantsLowest(read)
                || id == choices.computeIfAbsent(read, ignored -> store.lowestOf(offered, read.pattern(0)))) {
            satisfy(read, id);
        }
    }

    private void offerDeferred(long id, @Nullable Transaction writer) {
        boolean wasServed = true;
        while (wasServed
                && (writer == null
                        ? store.visible().contains(id)
                        : writer.written().contains(id))) {
            TypeNode type = store.typeOf(id);
            byte[] fields = store.table().fields(id);
            BlockedRequest taker = writer == null
                    ? finder.firstTaker(waits.linesFor(type, fields), id, type, fields)
                    : finder.firstTaker(writer, type, fields);
            if (taker != null) {
                retry(taker);
            }
            wasServed = taker != null && !taker.isListed();
        }
    }

    private void offer(long id, LongIterable offered) {
        store.groups().touch(id); // a transaction that has read the entry may have ended
        if (waits.anyListed()) {
            TypeNode type = store.typeOf(id);
            byte[] fields = store.table().fields(id);
            List<WatcherBucket<BlockedRequest>> lines = waits.linesFor(type, fields);
            if (!lines.isEmpty()) {
                for (BlockedRequest wait : BlockedRequestFinder.matchingRequests(lines, READS, type, fields)) {
                    offerToRead(wait, id, offered);
                }
                giveToFirst(() -> finder.firstTaker(lines, id, type, fields), id);
            }
        }
        if (store.table().contains(id) && store.table().entrySet(id) == EntryTable.NO_SET) {
            store.visible().add(id);
        }
    }

    /** Offers the uncommitted writes of a transaction to the requests that are blocked under that transaction. */
    void offerWithin(Transaction transaction, LongIterable ids) {
        for (LongIterator each = ids.iterator(); each.hasNext(); ) {
            offerWithin(transaction, each.nextLong(), ids);
        }
        endOffer(transaction);
    }

    private void offerWithin(Transaction transaction, long id, LongIterable offered) {
        TypeNode type = store.typeOf(id);
        byte[] fields = store.table().fields(id);
        for (BlockedRequest wait : List.copyOf(transaction.waits().values())) {
            if (!wait.parameters().takes() && wait.isListed() && wait.matches(type, fields)) {
                offerToRead(wait, id, offered);
            }
        }
        giveToFirst(() -> finder.firstTaker(transaction, type, fields), id);
    }

    /**
     * Gives an entry to the first take that accepts it. A batch that has no capacity for the entry receives no further
     * entries, and the next take is tried.
     */
    private void giveToFirst(Supplier<@Nullable BlockedRequest> first, long id) {
        BlockedRequest taker;
        while ((taker = first.get()) != null) {
            if (searchesItself(taker)) {
                deferred.add(id);
                return;
            }
            if (!taker.parameters().isBatch()) {
                satisfy(taker, id);
                return;
            }
            if (gather(taker, id)) {
                return;
            }
        }
    }

    private boolean gather(BlockedRequest wait, long id) {
        EntryBatch batch = wait.gathered();
        if (batch == null) {
            batch = new EntryBatch(wait.parameters().maxEntries(), limits);
            wait.gather(batch);
            gatherers.add(wait);
        }
        boolean fits = batch.hasRoomFor(store.table().length(id));
        if (fits) {
            delivery.take(batch, wait.session(), wait.transaction(), id);
        }
        if (!fits || batch.isFull()) {
            waits.unlist(wait);
        }
        return fits;
    }

    private void endGathering() {
        if (gatherers.isEmpty()) {
            return;
        }
        for (BlockedRequest wait : gatherers) {
            EntryBatch batch = wait.gathered();
            if (batch != null) {
                end(wait, delivery.deliver(wait.parameters(), wait.session(), wait.transaction(), batch));
            }
        }
        gatherers.clear();
    }

    /**
     * Records that an entry is about to be removed from the space or hidden from a transaction. The entry must still be
     * in the table.
     */
    void beforeRemoval(long id) {
        if (waits.anyIfExistsListed()) {
            gone.add(new RemovedEntry(store.typeOf(id), store.table().fields(id)));
        }
    }

    /**
     * Ends the {@code readIfExists} and {@code takeIfExists} requests that were blocked only by entries that have now
     * been removed.
     */
    public void processRemovals() {
        if (gone.isEmpty()) {
            return;
        }
        var stillBlocked = new LongOpenHashSet(); // blocked by remaining entries; each request is checked only once
        for (int i = 0; i < gone.size(); i++) {
            RemovedEntry entry = gone.get(i);
            List<WatcherBucket<BlockedRequest>> lines = waits.linesFor(entry.type(), entry.fields());
            for (BlockedRequest wait :
                    BlockedRequestFinder.matchingRequests(lines, IF_EXISTS, entry.type(), entry.fields())) {
                if (stillBlocked.contains(wait.order())) {
                    continue;
                }
                if (store.isBlocked(wait.pattern(0), wait.parameters().takes(), wait.transaction())) {
                    stillBlocked.add(wait.order());
                } else {
                    endWithoutEntry(wait, new CommandOutcome.NothingFound());
                }
            }
        }
        gone.clear();
    }

    /**
     * Serves the blocked claims that wait for a limit, a pause or a group, oldest first, from what the other requests have left.
     * Runs before and after a command, because a group's entries may be in no set in between.
     */
    public void serveClaims() {
        List<String> opened = store.throttles().reopen(context.nowMillis());
        if (opened.isEmpty() && changedLines.isEmpty()) {
            return;
        }
        var claims = new Long2ObjectRBTreeMap<BlockedRequest>();
        if (!opened.isEmpty()) {
            waits.listedClaims(type -> isOpenedBy(opened, type)).forEach(wait -> claims.put(wait.order(), wait));
        }
        for (WatcherBucket<BlockedRequest> line : changedLines) {
            line.of(BlockedRequest.GROUPED_QUEUE).forEach(wait -> claims.put(wait.order(), wait));
        }
        claims.values().forEach(this::retry);
        changedLines.clear(); // claiming an entry ends no block
    }

    private void noteChange(long id) {
        if (waits.anyGroupedListed()) {
            changedLines.addAll(waits.linesFor(store.typeOf(id), store.table().fields(id)));
        }
    }

    /** A retry can cost a scan, so the claims of other classes are left alone. */
    private boolean isOpenedBy(List<String> opened, TypeNode type) {
        return context.level() < FeatureLevel.TOKENS_BY_CLASS || opened.stream().anyMatch(type::overlaps);
    }

    /** Ends a blocked request with the given outcome. */
    void end(BlockedRequest wait, CommandOutcome outcome) {
        waits.remove(wait);
        noteTaker(wait);
        context.complete(wait, outcome);
    }

    /**
     * Ends a blocked request that has found no entry. Unlike for a request that finds nothing immediately, the outcome
     * is stored until it is acknowledged, because it may reach a client that has just retried the request on a new
     * connection. Without the receipt, the retry would block again and take an entry that no client waits for.
     */
    void endWithoutEntry(BlockedRequest wait, CommandOutcome.FixedSize outcome) {
        waits.remove(wait);
        wait.session().storeReceipt(wait.parameters().origin().sequence(), outcome);
        context.complete(wait, outcome);
    }

    private void noteTaker(BlockedRequest wait) {
        for (int i = 0; wait.parameters().takes() && i < wait.patternCount(); i++) {
            noteTaker(wait.session(), wait.pattern(i), wait.parameters());
        }
    }

    private void noteTaker(SessionState session, CompiledTemplate pattern, MatchParameters parameters) {
        pattern.type().statistics().askedBy(session.number(), context.nowMillis());
        noteQuery(session, pattern, parameters, context.nowMillis());
    }

    private void noteQuery(SessionState session, CompiledTemplate pattern, MatchParameters parameters, long nowMillis) {
        if (pattern.type().hasHistory() && session.isAttached()) {
            MatchParameters.Claims claims = parameters.claims();
            int field = claims == null ? ClaimRequest.Claim.NO_GROUPS : claims.groupField();
            store.takers()
                    .asked(
                            session.number(),
                            names,
                            pattern,
                            field,
                            claims == null ? 0 : claims.groupLimit(),
                            nowMillis);
        }
    }

    /**
     * Records that the sessions of the blocked takes and claims still want entries, which changes no outcome. Only a
     * claim can be blocked while its matches are ready, so takes beyond a limit are skipped.
     */
    public void noteBlockedTakers(long nowMillis) {
        int left = MAX_NOTED_QUERIES;
        for (BlockedRequest wait : waits.all()) {
            boolean isClaim = wait.parameters().claims() != null;
            boolean counts = (isClaim || left > 0 && wait.parameters().takes())
                    && wait.isListed()
                    && wait.pattern(0).type().hasHistory();
            for (int i = 0; counts && i < wait.patternCount(); i++) {
                left--;
                noteQuery(wait.session(), wait.pattern(i), wait.parameters(), nowMillis);
            }
        }
    }

    private void satisfy(BlockedRequest wait, long id) {
        List<LockOwnership> guards = wait.guards();
        waits.remove(wait);
        noteTaker(wait);
        CommandOutcome.Found found = delivery.deliver(wait.parameters(), wait.session(), wait.transaction(), id);
        Transaction held = guards.isEmpty() ? null : transactions.get(found.transaction());
        if (held != null) {
            guards.forEach(held::guardBy);
        }
        context.complete(wait, found);
    }

    /** See {@link EntryDelivery#readUnder}. */
    void readUnder(SessionState session, @Nullable Transaction transaction, long id) {
        delivery.readUnder(session, transaction, id);
    }
}
