package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gridspace.insight.QueueActivity.Inflow;
import org.gridspace.insight.QueueActivity.Recent;
import org.gridspace.insight.Trend;
import org.gridspace.insight.Trend.Sample;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the recent counts of the user's types, from which all rates, trends and charts of queues follow. A client therefore sees
 * them at its first query. Confined to the engine's thread.
 */
final class QueueSamples {
    private static final long INTERVAL_MILLIS = 10_000;
    private static final long KEPT_MILLIS = 300_000;

    private final SpaceState state;
    private final EntryStore store;
    private final List<Moment> moments = new ArrayList<>();

    private record Counts(long ready, long held, long dead, long entries, long written, long failed) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);

        Counts plus(Counts other) {
            return new Counts(
                    ready + other.ready,
                    held + other.held,
                    dead + other.dead,
                    entries + other.entries,
                    written + other.written,
                    failed + other.failed);
        }

        Sample at(long millis) {
            return new Sample(millis, ready, held, entries, written);
        }
    }

    /** The counts by type ID. A type that has not changed shares them with the previous moment. */
    private static final class Moment {
        final long atMillis;
        final @Nullable Counts[] types;

        Moment(long atMillis, int size) {
            this.atMillis = atMillis;
            this.types = new Counts[size];
        }

        Counts of(TypeNode type) {
            Counts counts = type.id() < types.length ? types[type.id()] : null;
            return counts == null ? Counts.NONE : counts;
        }
    }

    QueueSamples(SpaceState state) {
        this.state = state;
        this.store = state.store();
    }

    /** Must be called at least once a second while commands are applied. After a longer gap, the counts have not changed lately. */
    void addIfDue(long nowMillis) {
        long ageMillis = moments.isEmpty() ? INTERVAL_MILLIS : nowMillis - moments.getLast().atMillis;
        if (ageMillis >= 3 * INTERVAL_MILLIS) {
            add(nowMillis - INTERVAL_MILLIS);
        }
        if (ageMillis >= INTERVAL_MILLIS) {
            add(nowMillis);
            moments.removeIf(moment -> nowMillis - moment.atMillis > KEPT_MILLIS);
        }
    }

    private void add(long atMillis) {
        var next = new Moment(
                atMillis,
                state.types().nodes().stream().mapToInt(TypeNode::id).max().orElse(0) + 1);
        for (TypeNode type : state.types().nodes()) {
            if (type.hasHistory()) {
                Counts before =
                        moments.isEmpty() ? Counts.NONE : moments.getLast().of(type);
                Counts now = present(type);
                next.types[type.id()] = now.equals(before) ? before : now;
                type.statistics().flow().beginPeriod();
            }
        }
        moments.add(next);
    }

    private Counts present(TypeNode type) {
        TypeStatistics statistics = type.statistics();
        return new Counts(
                store.visible().count(type),
                store.held().count(type),
                store.dead().count(type),
                store.count(type),
                statistics.written(),
                statistics.flow().failed());
    }

    private static Counts sum(List<TypeNode> types, Function<TypeNode, Counts> counts) {
        Counts sum = Counts.NONE;
        for (TypeNode type : types) {
            sum = sum.plus(counts.apply(type));
        }
        return sum;
    }

    /** Returns the samples of a class since it had its first entry, oldest first, followed by the present. */
    List<Sample> series(List<TypeNode> types, long nowMillis) {
        Stream<Sample> past = moments.stream()
                .filter(moment -> moment.atMillis < nowMillis)
                .map(moment -> sum(types, moment::of).at(moment.atMillis))
                .dropWhile(sample -> sample.entries() == 0 && sample.written() == 0);
        return Stream.concat(past, Stream.of(sum(types, this::present).at(nowMillis)))
                .toList();
    }

    /** Returns the changes of a class since the moment before the last one. Call {@link #addIfDue} first. */
    Recent recent(List<TypeNode> types, List<Inflow> inflows, long nowMillis) {
        Moment start = moments.get(hasPreviousPeriod() ? moments.size() - 2 : 0);
        Counts then = sum(types, start::of);
        Counts now = sum(types, this::present);
        long fewer = then.entries - now.entries;
        return new Recent(
                Math.max(0, nowMillis - start.atMillis),
                Math.max(0, now.written - then.written),
                Trend.departures(then.at(start.atMillis), now.at(nowMillis)),
                now.failed - then.failed,
                Math.max(0, Math.min(fewer, fewer - then.dead + now.dead)),
                inflows);
    }

    /** Returns whether {@link #recent} covers the period before the current one. */
    boolean hasPreviousPeriod() {
        return moments.size() > 1;
    }
}
