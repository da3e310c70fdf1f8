package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.Int2ObjectLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import org.gridspace.wire.ClaimRequest;

/**
 * Remembers the queries with which sessions have most recently taken or claimed the user's entries, also after these sessions
 * have ended. No behavior depends on this table, and snapshots do not contain it.
 */
public final class TakerTable {
    private static final int MAX_TAKERS = 512;
    private static final int MAX_QUERIES = 16;
    private static final int MAX_QUERY_BYTES = CompiledTemplate.OVERHEAD_BYTES + 512;
    private static final int TYPE_BITS = 24;

    private final Long2ObjectLinkedOpenHashMap<Taker> takers = new Long2ObjectLinkedOpenHashMap<>();

    /** The most recent query among those that have been evicted, by type ID. */
    private final Int2ObjectLinkedOpenHashMap<Query> evicted = new Int2ObjectLinkedOpenHashMap<>();

    /** The queries of one session for one type. */
    public static final class Taker {
        private final long session;
        private final String name;
        private final List<Query> queries = new ArrayList<>(1);

        private Taker(long session, String name) {
            this.session = session;
            this.name = name;
        }

        public List<Query> queries() {
            return queries;
        }
    }

    /** One query of a session. */
    public static final class Query {
        private final Taker taker;
        private final GroupQuery asked;
        private final boolean isClaim;
        private final boolean isKnown;
        private final long firstMillis;
        private long lastMillis;

        /** The match that the session has written after it last asked, unless it has written several. */
        private long updated;

        private boolean hasWritten;

        private Query(Taker taker, GroupQuery asked, boolean isClaim, boolean isKnown, long nowMillis) {
            this.taker = taker;
            this.asked = asked;
            this.isClaim = isClaim;
            this.isKnown = isKnown;
            this.firstMillis = nowMillis;
        }

        public long session() {
            return taker.session;
        }

        /** Returns the name that the client had when it first asked. It may be empty. */
        public String name() {
            return taker.name;
        }

        public CompiledTemplate pattern() {
            return asked.pattern();
        }

        public boolean isClaim() {
            return isClaim;
        }

        /** Returns false if this stands for the session's queries that are too many or too large, and has no conditions. */
        public boolean isKnown() {
            return isKnown;
        }

        /** Returns the name of the field that forms the groups, or an empty string. */
        public String groupField() {
            return asked.field() == ClaimRequest.Claim.NO_GROUPS ? "" : asked.fieldName();
        }

        public int groupLimit() {
            return asked.limit();
        }

        public long firstMillis() {
            return firstMillis;
        }

        public long lastMillis() {
            return lastMillis;
        }

        /** Returns whether the session has taken a selected entry and written this single match, as an update by ID does. */
        public boolean hasUpdated(long id) {
            return id == updated;
        }

        /** Returns whether the query has no conditions. */
        public boolean matchesAll() {
            return Arrays.equals(
                            pattern().fields(), pattern().withoutConditions().fields())
                    && pattern().conditions().inTemplateOrder().isEmpty();
        }

        /** Orders queries so that those which get the same entries in the same way are equal. */
        public int compareRequests(Query other) {
            int order = Boolean.compare(isClaim, other.isClaim);
            order = order != 0 ? order : Boolean.compare(isKnown, other.isKnown);
            return order != 0 ? order : asked.compareTo(other.asked);
        }

        GroupQuery asked() {
            return asked;
        }
    }

    /**
     * Records that a session wants entries now.
     *
     * @param groupField as in {@link ClaimRequest.Claim}
     * @param groupLimit as in {@link ClaimRequest.Claim}, or 0 for a take that is no claim
     */
    public void asked(
            long session,
            LongFunction<String> names,
            CompiledTemplate pattern,
            int groupField,
            int groupLimit,
            long nowMillis) {
        long key = keyOf(session, pattern.type());
        Taker taker = takers.getAndMoveToLast(key);
        if (taker == null) {
            taker = new Taker(session, names.apply(session));
            takers.put(key, taker);
            if (takers.size() > MAX_TAKERS) {
                Query latest =
                        Collections.max(takers.removeFirst().queries, Comparator.comparingLong(Query::lastMillis));
                evicted.put(latest.pattern().type().id(), latest);
                latest.taker.queries.clear(); // the query refers to its taker
            }
        }
        Query query = queryOf(taker, new GroupQuery(pattern, groupField, groupLimit), nowMillis);
        query.lastMillis = nowMillis;
        query.hasWritten = false;
    }

    /** Records that a session has written an entry, for {@link Query#hasUpdated}. */
    public void written(long session, TypeNode type, long id, EntryTable entries) {
        Taker taker = takers.get(keyOf(session, type));
        for (int i = 0; taker != null && i < taker.queries.size(); i++) {
            Query query = taker.queries.get(i);
            if (!query.isClaim && query.pattern().mask() != 0 && query.pattern().matches(type, entries.fields(id))) {
                query.updated = query.hasWritten ? 0 : id;
                query.hasWritten = true;
            }
        }
    }

    private static long keyOf(long session, TypeNode type) {
        return session << TYPE_BITS ^ type.id();
    }

    private static Query queryOf(Taker taker, GroupQuery asked, long nowMillis) {
        boolean isClaim = asked.limit() > 0;
        for (int i = 0; i < taker.queries.size(); i++) {
            Query each = taker.queries.get(i);
            if (!each.isKnown && each.isClaim == isClaim || each.isKnown && isSame(each.asked, asked)) {
                return each;
            }
        }
        if (taker.queries.size() < MAX_QUERIES && asked.pattern().bytes() <= MAX_QUERY_BYTES) {
            taker.queries.add(new Query(taker, asked, isClaim, true, nowMillis));
        } else {
            taker.queries.removeIf(each -> each.isClaim == isClaim);
            var any = new GroupQuery(asked.pattern().withoutConditions(), asked.field(), asked.limit());
            taker.queries.add(new Query(taker, any, isClaim, false, nowMillis));
        }
        return taker.queries.get(taker.queries.size() - 1);
    }

    private static boolean isSame(GroupQuery one, GroupQuery other) {
        return one.pattern().hash() == other.pattern().hash() && one.compareTo(other) == 0;
    }

    /** Returns one query for each type whose evicted takers have asked after the given time. */
    public List<Query> evictedAfter(long millis) {
        return evicted.values().stream()
                .filter(each -> each.lastMillis > millis)
                .toList();
    }

    /** Returns the takers, with the one that has asked most recently last. */
    public Collection<Taker> all() {
        return takers.values();
    }
}
