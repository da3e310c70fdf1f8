package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.gridspace.insight.AccountFigures;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TakerTable.Query;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/** The present and former consumers of one class, at the time of one query. */
final class ClassConsumers {
    /** The number of a session's transactions that are searched for an entry of a query. */
    private static final int MAX_TRANSACTIONS = 256;

    /** The order in which consumers are tried. A query that fewer obstacles apply to comes first. */
    private static final Comparator<Consumer> PREFERENCE = Comparator.comparing((Consumer each) -> !each.isPresent())
            .thenComparing(each -> each.isPresent() && each.query.isClaim())
            .thenComparing(each -> each.isPresent() && !each.query.groupField().isEmpty())
            .thenComparingLong(each -> each.isPresent() ? -each.query.lastMillis() : -each.leftMillis);

    private final SpaceState state;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final List<Consumer> all;
    private final boolean isIncomplete;

    /** The preferred consumer of each query. */
    private final List<Consumer> distinct;

    /** @param leftMillis when the consumer stopped asking; 0 if it is present */
    record Consumer(Query query, long leftMillis) {
        boolean isPresent() {
            return leftMillis == 0;
        }

        /** A program that takes with ever new templates looks entries up, and does not consume the class. */
        boolean isLookup() {
            return !query.isKnown() && !query.isClaim();
        }
    }

    /** @param isIncomplete whether the query of a consumer that may be present has been evicted */
    ClassConsumers(SpaceState state, InspectionMetadata metadata, List<Query> queries, boolean isIncomplete) {
        this.isIncomplete = isIncomplete;
        this.state = state;
        this.store = state.store();
        this.metadata = metadata;
        this.all = queries.stream()
                .map(query -> new Consumer(query, leftMillis(query)))
                .sorted(PREFERENCE)
                .toList();
        var seen = new TreeSet<Query>(Query::compareRequests);
        this.distinct = all.stream()
                .filter(each -> !each.isLookup() && seen.add(each.query))
                .toList();
    }

    private long leftMillis(Query query) {
        SessionState session = state.sessions().get(query.session());
        if (session != null && session.isAttached()) {
            boolean isRecent = metadata.nowMillis() - query.lastMillis() < ConsumptionInspector.CONSUMER_MILLIS;
            return isRecent || holdsMatch(session, query) ? 0 : Math.max(1, query.lastMillis());
        }
        long lost = metadata.disconnectedSinceMillis(query.session());
        long mayReconnectSince = session == null ? 0 : state.context().termSinceMillis();
        return Math.max(Math.max(1, query.lastMillis()), Math.max(lost, mayReconnectSince));
    }

    private boolean holdsMatch(SessionState session, Query query) {
        return session.transactions().values().stream()
                .limit(MAX_TRANSACTIONS)
                .flatMapToLong(transaction -> transaction.taken().longStream().limit(1))
                .anyMatch(id -> store.table().contains(id) && matches(query, id));
    }

    private boolean matches(Query query, long id) {
        return query.pattern().matches(store.typeOf(id), store.table().fields(id));
    }

    /** Returns a present consumer whose query matches an entry, or else the last one that had such a query. */
    @Nullable
    Consumer of(long id) {
        for (Consumer each : distinct) {
            if (matches(each.query, id)) {
                return each;
            }
        }
        return null;
    }

    boolean isIncomplete() {
        return isIncomplete;
    }

    /**
     * Returns when the first of the selected consumers started, or 0 if there is none or that is unknown.
     *
     * @param leftSinceMillis the time before which a consumer must not have left
     */
    long startedMillis(long leftSinceMillis, Predicate<Query> selects) {
        return all.stream()
                .filter(each -> !isIncomplete && (each.isPresent() || each.leftMillis >= leftSinceMillis))
                .map(Consumer::query)
                .filter(selects)
                .mapToLong(Query::firstMillis)
                .min()
                .orElse(0);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns whether {@link #of} can find a consumer. */
    boolean hasQuery() {
        return !distinct.isEmpty();
    }

    boolean includes(SessionState session) {
        return all.stream().anyMatch(each -> each.query.session() == session.number());
    }

    boolean hasClaims() {
        return all.stream().anyMatch(each -> each.query.isClaim());
    }

    List<Query> present() {
        return all.stream().filter(Consumer::isPresent).map(Consumer::query).toList();
    }

    /** Returns the queries that divide the class into groups, those of present consumers first. */
    List<Query> grouped() {
        return distinct.stream()
                .map(Consumer::query)
                .filter(query -> !query.groupField().isEmpty())
                .toList();
    }

    /** Returns whether {@link #of} gives the same consumer for all entries of a type, and that consumer has no groups. */
    boolean treatsAlike(TypeNode type) {
        Query first = distinct.isEmpty() ? null : distinct.getFirst().query;
        return first == null
                || first.matchesAll()
                        && first.pattern().isFor(type)
                        && first.groupField().isEmpty();
    }

    /** Returns the present consumers, followed by the last one of each query that nobody has any more. */
    List<Consumer> listed() {
        var listed = new ArrayList<>(all.stream().filter(Consumer::isPresent).toList());
        distinct.stream().filter(each -> !each.isPresent()).forEach(listed::add);
        return listed;
    }

    AccountFigures.Consumer describe(Consumer consumer) {
        Query query = consumer.query;
        String name = metadata.nameOf(query.session());
        return new AccountFigures.Consumer(
                name.isEmpty() ? query.name() : name,
                query.isKnown(),
                QueryPredicates.of(query.pattern()).describe().demands(),
                query.groupField(),
                query.groupLimit(),
                consumer.leftMillis);
    }

    /** Returns the queries that can match an entry of one of the types. */
    static List<Query> queriesFor(List<TypeNode> types, List<Query> queries) {
        return queries.stream()
                .filter(query -> types.stream().anyMatch(query.pattern()::isFor))
                .toList();
    }
}
