package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.ArrayDeque;
import java.util.List;
import org.gridspace.insight.FlowFigures.Sample;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Keeps the recent sizes of the user's types, so that a client sees a trend at its first query. Confined to the engine's thread. */
final class QueueSamples {
    private static final long INTERVAL_MILLIS = 10_000;
    private static final long KEPT_MILLIS = 300_000;

    private final ArrayDeque<Moment> moments = new ArrayDeque<>();

    private record Moment(long atMillis, Int2ObjectOpenHashMap<Sample> types) {}

    void addIfDue(SpaceState state, long nowMillis) {
        if (!moments.isEmpty() && nowMillis - moments.getLast().atMillis < INTERVAL_MILLIS) {
            return;
        }
        moments.removeIf(moment -> nowMillis - moment.atMillis > KEPT_MILLIS);
        EntryStore store = state.store();
        var types = new Int2ObjectOpenHashMap<Sample>();
        QueueInspector.typesOf(state)
                .limit(FlowInspector.MAX_TYPES)
                .forEach(type -> types.put(
                        type.id(),
                        new Sample(
                                nowMillis,
                                store.visible().count(type),
                                store.held().count(type),
                                store.count(type),
                                type.statistics().written())));
        moments.add(new Moment(nowMillis, types));
    }

    /** Returns the samples of a type, oldest first. */
    List<Sample> of(TypeNode type, long nowMillis) {
        return moments.stream()
                .filter(moment -> nowMillis - moment.atMillis <= KEPT_MILLIS && moment.types.containsKey(type.id()))
                .map(moment -> moment.types.get(type.id()))
                .toList();
    }
}
