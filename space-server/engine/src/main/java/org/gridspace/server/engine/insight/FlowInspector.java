package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.FlowFigures.BlockedGroups;
import org.gridspace.insight.FlowFigures.Inflow;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.FlowStatistics;
import org.gridspace.server.engine.entries.GroupTable;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Answers one query about the flow of entries. Its cost depends on the number of types, but not on the number of entries. */
final class FlowInspector {
    static final int MAX_TYPES = 256;

    private static final int MAX_BLOCKING_ENTRIES = 1024;

    /** The time after which failures no longer describe the consumers. */
    static final long FAILURE_MILLIS = 300_000;

    /** The time for which a client stays a source. It exceeds a day, because some write once a night. */
    private static final long SOURCE_MILLIS = 36 * 3_600_000;

    private final SpaceState state;
    private final QueueSamples samples;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final QueueInspector queues;
    private final ReasonGroups causes;

    FlowInspector(SpaceState state, InspectionMetadata metadata, QueueSamples samples) {
        this.state = state;
        this.samples = samples;
        this.store = state.store();
        this.metadata = metadata;
        this.causes = new ReasonGroups(store);
        this.queues = new QueueInspector(state, metadata);
    }

    static List<Answer.Throttle> throttles(EntryStore store) {
        var throttles = new ArrayList<Answer.Throttle>();
        store.throttles()
                .freeze()
                .forEach((className, row) -> throttles.add(
                        new Answer.Throttle(className, row.isPaused(), row.claims(), row.periodMillis())));
        return throttles;
    }

    Answer flows() {
        return new Answer.Flows(
                metadata.sinceMillis(),
                QueueInspector.typesOf(state)
                        .limit(MAX_TYPES)
                        .map(this::figures)
                        .toList(),
                throttles(store));
    }

    private FlowFigures figures(TypeNode type) {
        FlowStatistics flow = type.statistics().flow();
        var inflows = new ArrayList<Inflow>();
        flow.types().forEach(each -> inflows.add(new Inflow((int) each.id(), 0, "", each.count())));
        flow.clients().stream()
                .filter(each -> metadata.nowMillis() - each.lastMillis() < SOURCE_MILLIS)
                .forEach(each -> inflows.add(new Inflow(
                        0, each.id(), each.name().isEmpty() ? metadata.nameOf(each.id()) : each.name(), each.count())));
        return new FlowFigures(
                type.id(),
                flow.finished(),
                flow.failed(),
                flow.died(),
                inflows,
                flow.slotsOf(queues.consumers(type)),
                queues.isAwaited(type),
                causes.among(flow.firstAttempts(metadata.nowMillis() - FAILURE_MILLIS)),
                causes.among(dead(type, true, FlowStatistics.SAMPLE_SIZE)),
                blocked(type),
                samples.of(type, metadata.nowMillis()));
    }

    private LongList dead(TypeNode type, boolean newestFirst, int most) {
        var scanner = EntryScanner.through(
                store, List.of(type), List.of(store.dead()), newestFirst ? Long.MAX_VALUE : 0, newestFirst);
        var ids = new LongArrayList();
        for (long id; ids.size() < most && (id = scanner.next()) >= 0; ) {
            ids.add(id);
        }
        return ids;
    }

    private BlockedGroups blocked(TypeNode type) {
        Set<Long> groups = new HashSet<>();
        long entries = 0;
        GroupTable.Waiting largest = null;
        long blocker = 0;
        for (long id : dead(type, false, store.groups().isInUse() ? MAX_BLOCKING_ENTRIES : 0)) {
            GroupTable.Waiting waiting = store.groups().waitingBehind(id);
            if (waiting != null && groups.add(waiting.firstPlace())) {
                entries += waiting.count();
                if (largest == null || waiting.count() > largest.count()) {
                    largest = waiting;
                    blocker = id;
                }
            }
        }
        if (largest == null) {
            return BlockedGroups.NONE;
        }
        byte[] fields = store.table().fields(blocker);
        int at = PredicateEvaluator.start(fields, largest.field());
        return new BlockedGroups(
                groups.size(),
                entries,
                blocker,
                largest.count(),
                largest.field(),
                EntryRowFactory.cell(fields, at, EntryRowFactory.LIST_FIELD_BYTES),
                store.attempts().get(blocker).failure());
    }
}
