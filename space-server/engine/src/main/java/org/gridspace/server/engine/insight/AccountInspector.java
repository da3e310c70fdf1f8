package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Attempts;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.Sizes;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures.Failures;
import org.gridspace.insight.FlowFigures.Sample;
import org.gridspace.insight.Trend;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.FlowStatistics;
import org.gridspace.server.engine.entries.IndexedEntrySet;
import org.gridspace.server.engine.entries.TakerTable.Query;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WeightedSample;
import org.gridspace.server.engine.work.SpaceState;

/**
 * Answers one query for the accounts of the queues. It examines a few hundred entries of each class and state, and fewer if the
 * space has many classes, so its cost does not grow with the backlog.
 */
final class AccountInspector {
    private static final int MAX_STRATA = 128;
    private static final int MIN_STRATA = 8;
    private static final int STRATA_OF_ALL_TYPES = 2048;

    /** The time for which the earlier rates say nothing about entries that have just been unblocked. */
    private static final long SETTLING_MILLIS = 20_000;

    private final SpaceState state;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final QueueSamples samples;
    private final ReasonGroups causes;
    private final long nowMillis;
    private final List<Query> queries;
    private final List<Query> evicted;
    private final List<Answer.Throttle> throttles;

    AccountInspector(SpaceState state, InspectionMetadata metadata, QueueSamples samples) {
        this.state = state;
        this.store = state.store();
        this.metadata = metadata;
        this.samples = samples;
        this.causes = new ReasonGroups(store);
        this.nowMillis = metadata.nowMillis();
        this.throttles = FlowInspector.throttles(store);
        state.matcher().noteBlockedTakers(nowMillis);
        this.queries = store.takers().all().stream()
                .flatMap(taker -> taker.queries().stream())
                .toList();
        this.evicted = store.takers().evictedAfter(nowMillis - QueueInspector.CONSUMER_MILLIS);
    }

    Answer accounts() {
        List<List<TypeNode>> classes = byClass(QueueInspector.typesOf(state)).values().stream()
                .limit(FlowInspector.MAX_TYPES)
                .toList();
        int types = classes.stream().mapToInt(List::size).sum();
        int strata = Math.max(MIN_STRATA, Math.min(MAX_STRATA, STRATA_OF_ALL_TYPES / Math.max(1, types)));
        Answer.Shortage shortage = metadata.shortage();
        ToLongFunction<TypeNode> size = type -> shortage.isOfDisk()
                ? type.statistics().bytes()
                : type.statistics().bytesInHeap() + AccountFigures.ENTRY_BYTES * store.count(type);
        List<TypeNode> largest =
                byClass(state.types().nodes().stream().filter(type -> store.count(type) > 0)).values().stream()
                        .max(Comparator.comparingLong(versions -> sum(versions, size)))
                        .orElse(List.of());
        return new Answer.Accounts(
                nowMillis,
                classes.stream().map(versions -> figures(versions, strata)).toList(),
                shortage,
                largest.isEmpty() ? "" : largest.get(0).type().className(),
                sum(largest, size));
    }

    private static Map<String, List<TypeNode>> byClass(Stream<TypeNode> types) {
        return types.collect(
                Collectors.groupingBy(type -> type.type().className(), LinkedHashMap::new, Collectors.toList()));
    }

    private static long sum(List<TypeNode> types, ToLongFunction<TypeNode> figure) {
        return types.stream().mapToLong(figure).sum();
    }

    private AccountFigures figures(List<TypeNode> types, int strata) {
        var consumers = new ClassConsumers(
                state,
                metadata,
                ClassConsumers.queriesFor(types, queries),
                !ClassConsumers.queriesFor(types, evicted).isEmpty());
        var states = new StateFinder(state, metadata, types, consumers);
        var tally = new ClassTally(store, metadata, consumers, states, keyField(types, consumers));
        for (TypeNode type : types) {
            for (IndexedEntrySet set : store.sets()) {
                WeightedSample.of(set, type, strata, type.statistics().flow().failing())
                        .long2LongEntrySet()
                        .forEach(each -> tally.add(each.getLongKey(), each.getLongValue()));
            }
        }
        var sizes = new Sizes(
                sum(types, store.visible()::count),
                sum(types, store.held()::count),
                sum(types, store.delayed()::count),
                sum(types, store.dead()::count));
        List<Sample> history = history(types, sizes);
        Answer.Throttle limit = Answer.Throttle.lowestLimit(throttlesOf(types));
        long backlogSince = backlogSinceMillis(types, history, limit);
        List<Part> found = tally.parts();
        Trend trend = trend(types, history, found, backlogSince, tally.youngOthers());
        boolean isLimited =
                limit.claims() > 0 && consumers.hasClaims() && (trend.reaches(limit) || awaitsToken(types, consumers));
        long retrying = found.stream()
                .filter(part -> part.state() == State.RETRYING && !part.isBehind())
                .mapToLong(Part::count)
                .sum();
        List<Long> sessions =
                consumers.present().stream().map(Query::session).distinct().toList();
        return new AccountFigures(
                types.get(0).type().className(),
                sum(types, type -> type.statistics().bytes()),
                sizes,
                tally.isExact(),
                found.stream()
                        .map(part -> part.isBacklog() ? backlog(part, backlogSince, isLimited) : part)
                        .toList(),
                tally.reasons(causes::of),
                tally.keys(),
                consumers.describe(),
                types.stream()
                        .mapToInt(type -> type.statistics().flow().slotsOf(sessions))
                        .max()
                        .orElse(0),
                Answer.Throttle.pausedClass(throttlesOf(types)),
                limit,
                trend,
                attempts(types, consumers, retrying, tally.lastRetryMillis()),
                sum(types, type -> type.statistics().flow().skippedWrites(store.dead()::contains)));
    }

    /** A class without groups borrows the field by which another class is grouped, because a flood passes through all stages. */
    private String keyField(List<TypeNode> types, ClassConsumers consumers) {
        List<String> fields = types.stream()
                .flatMap(type -> type.type().fields().stream())
                .map(EntryType.Field::name)
                .toList();
        return Stream.concat(consumers.grouped().stream(), queries.stream())
                .map(Query::groupField)
                .filter(fields::contains)
                .findFirst()
                .orElse("");
    }

    private List<Answer.Throttle> throttlesOf(List<TypeNode> types) {
        return throttles.stream()
                .filter(each -> types.stream().anyMatch(type -> type.type().isOrExtends(each.className())))
                .toList();
    }

    private List<Sample> history(List<TypeNode> types, Sizes sizes) {
        var present = new Sample(
                nowMillis,
                sizes.ready(),
                sizes.held(),
                sum(types, store::count),
                sum(types, type -> type.statistics().written()));
        return Sample.series(types.stream().flatMap(type -> samples.of(type, nowMillis).stream()), present);
    }

    /**
     * Returns the earliest time since which entries can have waited for their turn. Before it, none was ready, or they waited for
     * something else. The gaps between the claims of a slow limit do not count as such an interruption.
     */
    private static long backlogSinceMillis(List<TypeNode> types, List<Sample> history, Answer.Throttle limit) {
        boolean isSlow = limit.claims() > 0 && 2 * limit.periodMillis() / limit.claims() >= FlowStatistics.GAP_MILLIS;
        Stream<Long> resumed =
                types.stream().map(type -> isSlow ? 0 : type.statistics().flow().resumedMillis());
        Stream<Long> empty = history.stream().filter(each -> each.ready() == 0).map(Sample::atMillis);
        return Stream.concat(resumed, empty).max(Long::compare).orElse(0L);
    }

    private Trend trend(List<TypeNode> types, List<Sample> history, List<Part> parts, long sinceMillis, long others) {
        long oldest = parts.stream()
                .filter(Part::isBacklog)
                .mapToLong(Part::millis)
                .min()
                .orElse(nowMillis);
        boolean isSettling = types.stream()
                .anyMatch(type -> nowMillis - type.statistics().flow().unblockedMillis() < SETTLING_MILLIS);
        return isSettling
                ? Trend.UNKNOWN
                : Trend.of(history, nowMillis - Math.max(oldest, sinceMillis), others, sinceMillis);
    }

    private boolean awaitsToken(List<TypeNode> types, ClassConsumers consumers) {
        return types.stream().anyMatch(store.throttles()::isClosed)
                && consumers.present().stream().anyMatch(query -> query.isClaim() && query.lastMillis() >= nowMillis);
    }

    private static Part backlog(Part part, long sinceMillis, boolean isLimited) {
        return new Part(
                isLimited && !part.isBehind() ? State.LIMITED : part.state(),
                part.isBehind(),
                part.count(),
                Math.max(part.millis(), sinceMillis),
                part.entry(),
                part.key(),
                part.consumer());
    }

    private Attempts attempts(List<TypeNode> types, ClassConsumers consumers, long retrying, long dueMillis) {
        var versions = new ArrayList<Attempts>();
        for (TypeNode type : types) {
            FlowStatistics flow = type.statistics().flow();
            LongList latest = flow.firstAttempts(retrying > 0 ? 0 : nowMillis - FlowInspector.FAILURE_MILLIS);
            long inARow = latest.longStream()
                    .takeWhile(id -> store.attempts().get(id).failedAttempts() > 0)
                    .count();
            long releaseMillis = inARow == 0 ? 0 : releaseMillis(types, consumers, flow.streakSinceMillis());
            boolean isReplaced =
                    inARow > 1 && consumers.startedMillis(Long.MAX_VALUE, query -> true) > flow.failedMillis();
            versions.add(
                    isReplaced
                            ? new Attempts(Failures.NONE, 0, 0, flow.failedMillis(), dueMillis)
                            : new Attempts(
                                    causes.among(latest),
                                    (int) inARow,
                                    releaseMillis,
                                    flow.recoveredMillis(retrying),
                                    dueMillis));
        }
        return versions.stream()
                .max(Comparator.comparingInt((Attempts each) -> each.failures().count())
                        .thenComparingLong(Attempts::endedMillis))
                .orElse(Attempts.NONE);
    }

    /** New consumers that have left during the failures count too, so the cause stays the same while they are being replaced. */
    private static long releaseMillis(List<TypeNode> types, ClassConsumers consumers, long failingSinceMillis) {
        List<FlowStatistics> flows =
                types.stream().map(type -> type.statistics().flow()).toList();
        Predicate<Query> hasFinished = query -> flows.stream().anyMatch(flow -> flow.hasFinisher(query.session()));
        long started = consumers.startedMillis(failingSinceMillis, hasFinished.negate());
        boolean isNew = flows.stream().anyMatch(flow -> flow.finished() > 0)
                && consumers.present().stream().noneMatch(hasFinished);
        return isNew && started <= failingSinceMillis ? started : 0;
    }
}
