package org.gridspace.grid.dispatch;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.grid.dispatch.ResidentProcess.Tenant;
import org.gridspace.job.ResidentReport;
import org.gridspace.job.ResidentReport.Row;

/** Samples the residents of a job at regular intervals, so that watching them adds no work to a call. Not thread-safe. */
final class ResidentSampler {
    private static final long WINDOW_MILLIS = 30_000;

    private static final Comparator<Row> MOST_NOTABLE_FIRST = Comparator.comparingLong(Row::aloneMillis)
            .thenComparingInt(Row::waitingCalls)
            .thenComparingInt(Row::recoveries)
            .reversed();

    private final long intervalMillis;

    /** For each recent sample, the name of the only resident with waiting calls, or an empty string. */
    private final Deque<String> samples = new ArrayDeque<>();

    ResidentSampler(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /** Takes a sample, and returns a report that lists the most notable residents in the given order. */
    ResidentReport sample(Collection<Tenant> tenants) {
        List<Tenant> live =
                tenants.stream().filter(tenant -> !tenant.state.isOver()).toList();
        List<Tenant> busy =
                live.stream().filter(tenant -> tenant.state.waitingCalls() > 0).toList();
        samples.add(busy.size() == 1 && live.size() > 1 ? busy.getFirst().state.name() : "");
        if (samples.size() * intervalMillis > WINDOW_MILLIS) {
            samples.remove();
        }
        Map<String, Long> aloneMillis = new HashMap<>();
        samples.forEach(name -> aloneMillis.merge(name, intervalMillis, Long::sum));
        List<Row> rows = live.stream()
                .map(tenant -> row(tenant, aloneMillis.getOrDefault(tenant.state.name(), 0L)))
                .toList();
        Set<Row> notable = Set.copyOf(rows.stream()
                .sorted(MOST_NOTABLE_FIRST)
                .limit(ResidentReport.MAX_LISTED)
                .toList());
        return new ResidentReport(
                rows.size(),
                rows.stream().mapToLong(Row::waitingCalls).sum(),
                rows.stream().mapToLong(Row::recoveries).sum(),
                samples.size() * intervalMillis,
                rows.stream().filter(notable::contains).toList());
    }

    private static Row row(Tenant tenant, long aloneMillis) {
        ResidentProcess process = tenant.process;
        return new Row(
                tenant.state.name(),
                process == null ? "" : CandidateWorker.shortName(process.worker.workerId()),
                process == null ? "" : process.machine,
                tenant.state.isReplaying(),
                tenant.state.waitingCalls(),
                tenant.state.recoveries(),
                aloneMillis);
    }
}
