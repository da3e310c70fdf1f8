package org.gridspace.admin.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.QueueFigures;

/** Follows one class from poll to poll, and derives its rates and the age of its backlog. Confined to one thread at a time. */
final class QueueHistory {
    /** The period over which rates are averaged, unless the polls are further apart. */
    private static final long RATE_MILLIS = 10_000;

    private static final long MIN_INTERVAL_MILLIS = 500;

    /** The samples for rates, of which the first is the only one that may be older than their period. */
    private final List<Sample> recent = new ArrayList<>();

    private final FlowTotals totals = new FlowTotals();
    private Sample now;
    private long oldestEntry;
    private long failedMillis;
    private String reason = "";
    private long readySinceMillis;
    private boolean isReadySinceExact;

    /** @param alive the entries that are not dead */
    private record Sample(
            long atMillis,
            long entries,
            long alive,
            QueueSummary.Totals totals,
            Map<FlowTotals.Origin, Long> inflows) {}

    /** @param absentMillis the time of the last poll that lacked the class, or -1 if this is the first poll */
    QueueHistory(long absentMillis) {
        now = new Sample(absentMillis, 0, 0, totals.with(0), Map.of());
        if (absentMillis >= 0) {
            recent.add(now);
        }
    }

    /** Records a poll. See {@link FlowTotals#add}. */
    void add(ClassState state, long written, Map<Integer, EntryType> types, boolean isComparable, long nowMillis) {
        totals.add(state, types, isComparable);
        String latest = state.failures(FlowFigures::firstAttempts).reason();
        reason = latest.isEmpty() ? reason : latest;
        failedMillis = !latest.isEmpty() || totals.with(0).failed() > now.totals.failed() ? nowMillis : failedMillis;
        long entries = state.sum(Answer.TypeFigures::entries);
        now = new Sample(
                nowMillis,
                entries,
                entries - state.sum(Answer.TypeFigures::dead),
                totals.with(written),
                totals.inflows());
        while (recent.size() > 1 && nowMillis - recent.get(1).atMillis >= RATE_MILLIS) {
            recent.remove(0);
        }
        if (recent.isEmpty() || nowMillis - recent.get(recent.size() - 1).atMillis >= MIN_INTERVAL_MILLIS) {
            recent.add(now);
        }
    }

    /**
     * Records the oldest ready entry. If the host does not know when it was written, an earlier host may have known it.
     *
     * @param hostSinceMillis the time since which the host knows when entries were written
     */
    void dateOldest(ClassState state, long hostSinceMillis) {
        long entry = state.oldest().map(QueueFigures::oldestEntry).orElse(0L);
        long since = state.oldest().map(QueueFigures::readySinceMillis).orElse(now.atMillis);
        if (since != 0 || entry != oldestEntry) {
            readySinceMillis = since == 0 ? hostSinceMillis : since;
            isReadySinceExact = since != 0;
        }
        oldestEntry = entry;
    }

    /** Returns the time of the last poll that showed a failure, or 0. */
    long failedMillis() {
        return failedMillis;
    }

    /** Returns the last reason for a failure that a poll has shown, or an empty string. */
    String reason() {
        return reason;
    }

    long oldestMillis() {
        return Math.max(0, now.atMillis - readySinceMillis);
    }

    boolean isOldestExact() {
        return isReadySinceExact;
    }

    private long goneSince(Sample then) {
        return Math.max(0, now.totals.written() - then.totals.written() + then.entries - now.entries);
    }

    /** Returns a rate per second, or an empty result if the polls are too close together. */
    private OptionalDouble rateOf(long count) {
        long millis = now.atMillis - recent.get(0).atMillis;
        return millis < MIN_INTERVAL_MILLIS ? OptionalDouble.empty() : OptionalDouble.of(count * 1e3 / millis);
    }

    OptionalDouble in() {
        return rateOf(now.totals.written() - recent.get(0).totals.written());
    }

    OptionalDouble out() {
        return rateOf(goneSince(recent.get(0)));
    }

    OptionalDouble failures() {
        return rateOf(now.totals.failed() - recent.get(0).totals.failed());
    }

    /** Returns the time until no entry is ready or held, if known. Neither deaths nor removals of dead entries count as progress. */
    OptionalLong leftMillis(ClassState state) {
        Sample then = recent.get(0);
        double shrinking = rateOf(Math.min(then.alive - now.alive, then.entries - now.entries))
                .orElse(0);
        long left = state.ready() + state.held();
        if (left == 0) {
            return OptionalLong.of(0);
        }
        return shrinking > 0 ? OptionalLong.of(Math.max(1, Math.round(left * 1e3 / shrinking))) : OptionalLong.empty();
    }

    List<QueueSummary.Source> sources() {
        Map<FlowTotals.Origin, Long> before = recent.get(0).inflows;
        return now.inflows.entrySet().stream()
                .map(each -> new QueueSummary.Source(
                        each.getKey().name(),
                        each.getKey().isProgram(),
                        rateOf(Math.max(0, each.getValue() - before.getOrDefault(each.getKey(), 0L)))
                                .orElse(QueueSummary.UNKNOWN)))
                .sorted(Comparator.comparing(QueueSummary.Source::name))
                .toList();
    }

    QueueSummary.Totals totals() {
        return now.totals;
    }
}
