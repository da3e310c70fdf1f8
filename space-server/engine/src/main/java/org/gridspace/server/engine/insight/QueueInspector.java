package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.QueueFigures;
import org.gridspace.insight.QueueFigures.Failure;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.ReturnedEntries;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.SpaceState;

/**
 * Answers one query about how entries are being consumed. The cost of {@link #queues} depends on the number of types and
 * blocked requests, but not on the number of entries.
 */
final class QueueInspector {
    private static final int MAX_TYPES = 1024;
    private static final int MAX_REASON_CHARS = 200;
    /** The time for which a client counts as a consumer after it has asked for an entry. */
    static final long CONSUMER_MILLIS = 30_000;
    /** The time for which the returns of an entry are reported while nobody takes it again. */
    private static final long RETURN_MILLIS = 600_000;

    private final SpaceState state;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final long nowMillis;
    private final Map<TypeNode, LongSet> waiting = new HashMap<>();
    private final Map<TypeNode, Failure> returning = new HashMap<>();

    QueueInspector(SpaceState state, InspectionMetadata metadata) {
        this.state = state;
        this.store = state.store();
        this.metadata = metadata;
        this.nowMillis = metadata.nowMillis();
        state.waits().all().forEach(this::addWait);
    }

    Answer queues() {
        store.returns().rows().long2ObjectEntrySet().forEach(each -> addReturns(each.getLongKey(), each.getValue()));
        return new Answer.Queues(
                state.context().termSinceMillis(),
                typesOf(state).limit(MAX_TYPES).map(this::figures).toList());
    }

    /** Returns the user's types that have had entries, those with the most entries first. */
    static Stream<TypeNode> typesOf(SpaceState state) {
        EntryStore store = state.store();
        return state.types().nodes().stream()
                .filter(type -> type.hasHistory()
                        && (store.count(type) > 0 || type.statistics().written() > 0))
                .sorted(Comparator.comparingLong(store::count).reversed());
    }

    /** Covers all versions of the class, because the consumers of two releases of a program share its entries. */
    Answer consumption(Question.Consumption question) {
        TypeNode asked = state.types().node(question.type());
        var sessions = new LongOpenHashSet();
        long committed = -1;
        long retryCommitted = -1;
        long secondFailer = -1;
        long ready = 0;
        long held = 0;
        for (TypeNode type : state.types().nodes()) {
            if (asked != null && type.type().className().equals(asked.type().className())) {
                sessions.addAll(consumers(type));
                committed = Math.max(committed, type.statistics().committedMillis());
                retryCommitted = Math.max(retryCommitted, type.statistics().retryCommittedMillis());
                secondFailer = Math.max(secondFailer, type.statistics().secondFailerMillis());
                ready += store.visible().count(type);
                held += store.held().count(type);
            }
        }
        return new Answer.Consumption(
                ageOf(committed), ageOf(retryCommitted), ageOf(secondFailer), sessions.size(), ready, held);
    }

    private long ageOf(long millis) {
        return millis < 0 ? Long.MAX_VALUE : Math.max(0, nowMillis - millis);
    }

    private void addWait(BlockedRequest wait) {
        if (wait.parameters().takes() && wait.isListed()) {
            for (CompiledTemplate pattern : wait.patterns()) {
                waiting.computeIfAbsent(pattern.type(), type -> new LongOpenHashSet())
                        .add(wait.session().number());
            }
        }
    }

    private void addReturns(long id, ReturnedEntries.Row row) {
        if (!store.table().contains(id)) {
            return;
        }
        AttemptTable.Row attempts = store.attempts().get(id);
        int count = (int) Math.min(Integer.MAX_VALUE, (long) row.count() + attempts.failedAttempts());
        Failure failure;
        if (attempts.failedAttempts() > 0) {
            String last = attempts.failure();
            String postponement = attempts.reason().substring(last.length());
            failure = new Failure(id, count, shortened(last) + shortened(postponement), "");
        } else if (store.held().contains(id) || nowMillis - row.atMillis() < RETURN_MILLIS) {
            failure = new Failure(id, count, row.cause(), metadata.nameOf(row.session()));
        } else {
            return;
        }
        returning.merge(store.typeOf(id), failure, (one, other) -> one.count() >= other.count() ? one : other);
    }

    private QueueFigures figures(TypeNode type) {
        TypeStatistics statistics = type.statistics();
        long oldest = store.visible().oldest(type);
        long dead = store.dead().oldest(type);
        AttemptTable.Row death = store.attempts().get(dead);
        return new QueueFigures(
                type.id(),
                Math.max(0, oldest),
                oldest < 0 ? 0 : Math.max(metadata.entryWritten(oldest), statistics.refilledMillis()),
                statistics.takenMillis(),
                statistics.timesRead() + statistics.timesListed(),
                consumers(type),
                returning.getOrDefault(type, Failure.NONE),
                dead < 0 ? Failure.NONE : new Failure(dead, death.failedAttempts(), shortened(death.reason()), ""));
    }

    /** Returns whether a take or a claim is waiting for a type. */
    boolean isAwaited(TypeNode type) {
        return waiting.keySet().stream().anyMatch(type::isWithin);
    }

    List<Long> consumers(TypeNode type) {
        var sessions = new LongOpenHashSet();
        boolean isHeld = store.held().count(type) > 0;
        for (TypeNode node = type; node != null; node = node.parent()) {
            sessions.addAll(waiting.getOrDefault(node, LongSet.of()));
            for (Long2LongMap.Entry taker : node.statistics().takers().long2LongEntrySet()) {
                SessionState session = state.sessions().get(taker.getLongKey());
                boolean isRecent = nowMillis - taker.getLongValue() < CONSUMER_MILLIS;
                if (session != null
                        && session.isAttached()
                        && (isRecent || isHeld && !session.transactions().isEmpty())) {
                    sessions.add(session.number());
                }
            }
        }
        return sessions.longStream()
                .sorted()
                .limit(TypeStatistics.MAX_TAKERS)
                .boxed()
                .toList();
    }

    private static String shortened(String reason) {
        return reason.length() <= MAX_REASON_CHARS ? reason : reason.substring(0, MAX_REASON_CHARS) + "…";
    }
}
