package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.gridspace.insight.QueueActivity;
import org.gridspace.insight.QueueActivity.Inflow;
import org.gridspace.insight.QueueActivity.Totals;
import org.gridspace.insight.Trend.Sample;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.FlowStatistics;
import org.gridspace.server.engine.entries.GroupTable;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.server.engine.work.SpaceState;

/** Describes how entries enter and leave a class, at the time of one query. Its cost does not depend on the number of entries. */
final class ActivityInspector {
    /** The time for which a client stays a source. It exceeds a day, because some write once a night. */
    private static final long SOURCE_MILLIS = 36 * 3_600_000;

    /** A chart has equal steps, so it leaves out a sample that is too close to the present. */
    private static final long CHART_GAP_MILLIS = 5_000;

    private static final int MAX_BLOCKING_ENTRIES = 1024;
    private static final int MAX_INFLOWS = 256;

    private final SpaceState state;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final QueueSamples samples;
    private final FailingEntries failing;
    private final ConsumptionInspector consumption;
    private final long nowMillis;
    private int blockersLeft = MAX_BLOCKING_ENTRIES;

    ActivityInspector(
            SpaceState state,
            InspectionMetadata metadata,
            QueueSamples samples,
            FailingEntries failing,
            long nowMillis) {
        this.state = state;
        this.store = state.store();
        this.metadata = metadata;
        this.samples = samples;
        this.failing = failing;
        this.consumption = new ConsumptionInspector(state, metadata);
        this.nowMillis = nowMillis;
    }

    QueueActivity of(List<TypeNode> types, List<Sample> series, ClassTally tally) {
        TypeNode oldest = types.stream()
                .filter(type -> store.visible().count(type) > 0)
                .min(Comparator.comparingLong(this::readySinceMillis))
                .orElse(null);
        return new QueueActivity(
                oldest == null ? 0 : store.visible().oldest(oldest),
                oldest == null ? 0 : readySinceMillis(oldest),
                Math.clamp(max(types, type -> failing.mostReturns(type, nowMillis)), 0, Integer.MAX_VALUE),
                types.stream()
                        .flatMap(type -> consumption.consumers(type).stream())
                        .distinct()
                        .limit(TypeStatistics.MAX_TAKERS)
                        .toList(),
                Math.max(tally.blockedGroups(), tally.error() == 0 ? 0 : indexedBlockedGroups(types)),
                max(types, type -> type.statistics().flow().failedMillis()),
                new Totals(
                        sum(types, TypeStatistics::written),
                        sum(types, TypeStatistics::taken),
                        sum(types, each -> each.flow().finished()),
                        sum(types, each -> each.flow().failed()),
                        sum(types, each -> each.flow().died())),
                samples.recent(types, inflows(types), nowMillis),
                series.stream()
                        .filter(each -> each.atMillis() == nowMillis || nowMillis - each.atMillis() >= CHART_GAP_MILLIS)
                        .map(Sample::ready)
                        .toList());
    }

    private static long sum(List<TypeNode> types, ToLongFunction<TypeStatistics> figure) {
        return types.stream().map(TypeNode::statistics).mapToLong(figure).sum();
    }

    private static long max(List<TypeNode> types, ToLongFunction<TypeNode> figure) {
        return types.stream().mapToLong(figure).max().orElse(0);
    }

    private long readySinceMillis(TypeNode type) {
        return Math.max(
                metadata.entryWritten(store.visible().oldest(type)),
                type.statistics().refilledMillis());
    }

    private List<Inflow> inflows(List<TypeNode> types) {
        boolean hasPrevious = samples.hasPreviousPeriod();
        var inflows = new ArrayList<Inflow>();
        for (TypeNode type : types) {
            for (FlowStatistics.Source each : type.statistics().flow().types()) {
                if (state.types().node((int) each.id()) instanceof TypeNode taken) {
                    inflows.add(new Inflow(taken.type().className(), 0, "", each.count(hasPrevious)));
                }
            }
            for (FlowStatistics.Source each : type.statistics().flow().clients()) {
                if (nowMillis - each.lastMillis() < SOURCE_MILLIS) {
                    String name = each.name().isEmpty() ? metadata.nameOf(each.id()) : each.name();
                    inflows.add(new Inflow("", each.id(), name, each.count(hasPrevious)));
                }
            }
        }
        return inflows.subList(Math.max(0, inflows.size() - MAX_INFLOWS), inflows.size());
    }

    /** A sample misses most small groups, but the index of a grouped query knows those that its claims have passed. */
    private int indexedBlockedGroups(List<TypeNode> types) {
        var firstPlaces = new LongOpenHashSet();
        var dead = EntryScanner.through(store, types, List.of(store.dead()), 0, false);
        for (long id; store.groups().isInUse() && blockersLeft > 0 && (id = dead.next()) >= 0; blockersLeft--) {
            if (store.groups().waitingBehind(id) instanceof GroupTable.Waiting waiting) {
                firstPlaces.add(waiting.firstPlace());
            }
        }
        return firstPlaces.size();
    }
}
