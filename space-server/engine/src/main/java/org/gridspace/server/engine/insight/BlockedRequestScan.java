package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Row;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.entries.AddedEntryFeed;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.MatchParameters;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Scans entries to find out why a request is blocked. It examines at most {@value #MAX_ENTRIES} entries of the
 * request's types and records which of the template's field conditions (predicates) each entry fails. An entry that
 * satisfies all of them is held by another client, delayed or dead. If many entries fail the same predicate, that
 * predicate is the likely mistake.
 *
 * <p>Entries may be added and removed during the scan. Added entries are examined too, so the answer can state whether
 * it covers all current entries.
 */
final class BlockedRequestScan implements InspectionTask {
    /** The scan is limited by a count rather than by time, so that the same state gives the same answer. */
    static final int MAX_ENTRIES = 20_000;

    private static final int MAX_SHOWN = 5;

    private final SpaceState state;
    private final EntryStore store;
    private final EntryRowFactory rowFactory;
    private final DiagnosedRequest requester;
    private final QueryPredicates query;
    private final Supplier<Answer.Explanation> baseExplanation;
    private final List<FieldValueStatistics> fieldStatistics = new ArrayList<>();
    private final NearMissCollector nearMisses = new NearMissCollector();
    private final LongOpenHashSet examined = new LongOpenHashSet();
    private final LongArrayList matching = new LongArrayList();
    private final AddedEntryFeed.Subscription arrivals;
    private final EntrySampler order;
    private boolean end;

    /**
     * Creates a scan.
     *
     * @param baseExplanation supplies the part of the explanation that needs no scan; called at the end
     */
    BlockedRequestScan(
            SpaceState state,
            EntryRowFactory rowFactory,
            DiagnosedRequest requester,
            QueryPredicates query,
            Supplier<Answer.Explanation> baseExplanation) {
        this.state = state;
        this.store = state.store();
        this.rowFactory = rowFactory;
        this.requester = requester;
        this.query = query;
        this.baseExplanation = baseExplanation;
        query.tests().forEach(test -> fieldStatistics.add(new FieldValueStatistics(test)));
        Set<TypeNode> types = new LinkedHashSet<>();
        state.types().nodes().stream().filter(query::canMatchType).forEach(types::add);
        this.arrivals = store.arrivals().subscribe();
        this.order = new EntrySampler(store, types);
    }

    @Override
    public @Nullable Answer advance(int entries) {
        for (long id : arrivals.drain()) {
            if (store.table().contains(id) && query.canMatchType(store.typeOf(id))) {
                examine(id);
            }
        }
        for (int i = 0; i < entries && examined.size() < MAX_ENTRIES && !end; i++) {
            long id = order.next();
            end = id < 0;
            if (!end && store.table().contains(id)) {
                examine(id);
            }
            if (!end && query.evaluator().needsDisk(store, id)) {
                break;
            }
        }
        return end || examined.size() >= MAX_ENTRIES ? currentAnswer() : null;
    }

    private void examine(long id) {
        if (rowFactory.hides(id, query.tests()) || !examined.add(id)) {
            return;
        }
        TypeNode type = store.typeOf(id);
        byte[] fields = query.evaluator().fieldsToTest(store, id);
        long missed = query.evaluator().failed(type, fields);
        int[] places = query.evaluator().fieldIndexesIn(type);
        boolean isAlone = Long.bitCount(missed) == 1;
        boolean resembles = false;
        for (int i = 0; i < places.length; i++) {
            boolean misses = (missed >> i & 1) != 0;
            byte[] resized = query.evaluator().resizedField(i, type, fields);
            resembles |= resized == null
                    ? fieldStatistics.get(i).add(id, fields, places[i], misses, misses && isAlone)
                    : fieldStatistics.get(i).add(id, resized, 0, misses, misses && isAlone);
        }
        if (missed == 0 && query.matches(type, fields)) {
            matching.add(id);
        } else if (missed != 0) {
            nearMisses.add(id, missed, resembles);
        }
    }

    @Override
    public Answer currentAnswer() {
        store.arrivals().unsubscribe(arrivals);
        if (requester.request() != 0 && state.waits().get(requester.request()) == null) {
            return new Answer.Gone();
        }
        matching.removeIf((long id) -> !store.table().contains(id));
        if (waitsOnlyForHeldEntries()) {
            matching.removeIf((long id) -> !store.attempts().get(id).isReady());
        }
        List<NearMissCollector.Candidate> close = nearMisses.first(MAX_SHOWN, store.table()::contains);
        Answer.Explanation known = baseExplanation.get();
        return new Answer.Explanation(
                known.asked(),
                examined.size(),
                candidateCount(),
                matchingRows(),
                matching.size(),
                fieldStatistics.stream().map(FieldValueStatistics::finding).toList(),
                close.stream()
                        .map(each -> rowFactory.of(each.entry(), EntryRowFactory.LIST_FIELD_BYTES, requester))
                        .toList(),
                nearMisses.misses(),
                known.classes(),
                known.before(),
                proof(close));
    }

    /** Returns whether a claim waits for full groups that allow several entries. Delayed and dead entries are then no cause. */
    private boolean waitsOnlyForHeldEntries() {
        BlockedRequest wait = state.waits().get(requester.request());
        MatchParameters.Claims claims = wait == null ? null : wait.parameters().claims();
        return claims != null
                && claims.groupLimit() > 1
                && matching.longStream().anyMatch(id -> obstacleOf(id) == Answer.Obstacle.GROUP);
    }

    private long candidateCount() {
        long candidateCount = 0;
        for (TypeNode type : state.types().nodes()) {
            if (query.canMatchType(type)) {
                candidateCount += store.count(type);
            }
        }
        return candidateCount;
    }

    private Answer.Proof proof(List<NearMissCollector.Candidate> close) {
        boolean whole = end && arrivals.isComplete();
        boolean keptSeen = order.hasReturnedAllUnavailable() && arrivals.isComplete();
        return new Answer.Proof(
                whole,
                whole || keptSeen && isListed(), // the request would already have received any unlocked match
                matching.longStream().filter(this::isFree).count(),
                occurrences(),
                close.stream().map(NearMissCollector.Candidate::missed).toList(),
                matching.longStream().filter(store.delayed()::contains).count(),
                matching.longStream().filter(store.dead()::contains).count(),
                matching.longStream()
                        .mapToObj(this::obstacleOf)
                        .max(Comparator.naturalOrder())
                        .orElse(Answer.Obstacle.NONE));
    }

    /** A listed claim would already have received an accessible entry, unless something holds that back. */
    private Answer.Obstacle obstacleOf(long id) {
        BlockedRequest wait = state.waits().get(requester.request());
        if (wait == null || !wait.isListed() || wait.parameters().claims() == null || !isAccessible(id)) {
            return Answer.Obstacle.NONE;
        } else if (store.throttles().isClosed(store.typeOf(id))) {
            return store.throttles().isPaused(store.typeOf(id)) ? Answer.Obstacle.PAUSE : Answer.Obstacle.LIMIT;
        }
        return wait.parameters().isGrouped() ? Answer.Obstacle.GROUP : Answer.Obstacle.NONE;
    }

    private List<Answer.Occurrence> occurrences() {
        List<Answer.Occurrence> occurrences = new ArrayList<>();
        for (int i = 0; i < fieldStatistics.size(); i++) {
            int demand = i;
            occurrences.add(fieldStatistics.get(i).occurrence(id -> valueOf(id, demand)));
        }
        return occurrences;
    }

    private @Nullable FieldPreview valueOf(long id, int demand) {
        if (!store.table().contains(id)) {
            return null;
        }
        byte[] fields = query.evaluator().fieldsToTest(store, id);
        byte[] resized = query.evaluator().resizedField(demand, store.typeOf(id), fields);
        if (resized != null) {
            return EntryRowFactory.cell(resized, 0, EntryRowFactory.LIST_FIELD_BYTES);
        }
        int place = query.evaluator().fieldIndexesIn(store.typeOf(id))[demand];
        return EntryRowFactory.cell(fields, PredicateEvaluator.start(fields, place), EntryRowFactory.LIST_FIELD_BYTES);
    }

    private boolean isListed() {
        BlockedRequest wait = state.waits().get(requester.request());
        return wait != null && wait.isListed();
    }

    private boolean isFree(long id) {
        return isAccessible(id) && obstacleOf(id) == Answer.Obstacle.NONE;
    }

    private boolean isAccessible(long id) {
        return store.attempts().get(id).isReady() && requester.canAccess(store.lockIfAny(id));
    }

    /** Returns the first matching entries: those available to the request now, then those that may become available. */
    private List<Row> matchingRows() {
        List<Long> sorted = matching.longStream()
                .filter(id -> obstacleOf(id) == Answer.Obstacle.NONE)
                .boxed()
                .sorted(Comparator.<Long>comparingLong(
                                id -> store.attempts().get(id).dueMillis())
                        .thenComparingInt(this::distance)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        return Stream.of(
                        sorted.stream().limit(MAX_SHOWN),
                        sorted.stream().filter(store.delayed()::contains).limit(1),
                        sorted.stream().filter(store.dead()::contains).limit(1))
                .flatMap(ids -> ids)
                .distinct()
                .map(id -> rowFactory.of(id, EntryRowFactory.LIST_FIELD_BYTES, requester))
                .toList();
    }

    private int distance(long id) {
        EntryLock lock = store.lockIfAny(id);
        if (store.dead().contains(id)) { // name one that holds up others
            return store.groups().waitingBehind(id) == null ? 1 : 0;
        }
        return requester.canAccess(lock) ? 0 : lock != null && lock.isToken() ? 2 : 1;
    }
}
