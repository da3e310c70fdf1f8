package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.SpaceState;

/** Finds the sessions that consume a class, at the time of one query. Its cost does not depend on the number of entries. */
final class ConsumptionInspector {
    /** The time for which a client counts as a consumer after it has asked for an entry. */
    static final long CONSUMER_MILLIS = 30_000;

    private final SpaceState state;
    private final EntryStore store;
    private final long nowMillis;
    private final Map<TypeNode, LongSet> waiting = new HashMap<>();

    ConsumptionInspector(SpaceState state, InspectionMetadata metadata) {
        this.state = state;
        this.store = state.store();
        this.nowMillis = metadata.nowMillis();
        state.waits().all().forEach(this::addWait);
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
}
