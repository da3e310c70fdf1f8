package org.gridspace.admin.queue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.admin.job.JobInspector;
import org.gridspace.client.session.ClientName;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.Story;

/**
 * Adds up the counts of one class from poll to poll, so that they never jump when another host answers. Confined to one thread
 * at a time.
 */
final class FlowTotals {
    private Map<String, Long> reported = new HashMap<>();
    private Map<Origin, Long> inflows = Map.of();

    /** The types that the last answer has left out, because the space has too many. */
    private Set<Integer> unreported = Set.of();

    private long finished;
    private long failed;
    private long died;

    /** A class whose commits write entries, or a program that does. */
    record Origin(String name, boolean isProgram) {}

    /** @param isComparable whether the previous poll had the same leader; otherwise the counts only become the new base */
    void add(ClassState state, Map<Integer, EntryType> types, boolean isComparable) {
        Map<String, Long> before = reported;
        reported = new HashMap<>();
        Map<Origin, Long> sums = new HashMap<>();
        for (FlowFigures flow : state.flows()) {
            long weight = isComparable && !unreported.contains(flow.type()) ? 1 : 0;
            finished += weight * increase(flow.type() + " finished", flow.finished(), before);
            failed += weight * increase(flow.type() + " failed", flow.failed(), before);
            died += weight * increase(flow.type() + " died", flow.died(), before);
            for (FlowFigures.Inflow inflow : flow.inflows()) {
                String key = flow.type() + " from " + inflow.type() + " " + inflow.client();
                Origin origin = originOf(inflow, types);
                long sum = sums.getOrDefault(origin, inflows.getOrDefault(origin, 0L));
                sums.put(origin, sum + weight * increase(key, inflow.count(), before));
            }
        }
        inflows = sums;
        unreported =
                state.types().stream().map(Answer.TypeFigures::type).collect(Collectors.toCollection(HashSet::new));
        state.flows().forEach(flow -> unreported.remove(flow.type()));
    }

    private long increase(String key, long count, Map<String, Long> before) {
        reported.put(key, count);
        return Math.max(0, count - before.getOrDefault(key, 0L));
    }

    private static Origin originOf(FlowFigures.Inflow inflow, Map<Integer, EntryType> types) {
        if (inflow.type() != 0) {
            return new Origin(types.getOrDefault(inflow.type(), EntryType.ANY).className(), false);
        }
        String program =
                JobInspector.shown(ClientName.Parsed.parse(inflow.name()).shownProgram());
        return new Origin(inflow.client() == Story.TASK ? "tasks" : program, true);
    }

    /** Returns the number of entries from each origin that the space still reports. Later polls do not change the map. */
    Map<Origin, Long> inflows() {
        return inflows;
    }

    QueueSummary.Totals with(long written) {
        return new QueueSummary.Totals(written, finished, failed, died);
    }
}
