package org.gridspace.admin.queue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the operation counts of a space across polls and leader changes, and derives their rates. All hosts have the same counts, except for
 * reads, which only the leader counts. Thread-safe.
 */
public final class OperationCounter {
    private static final long MIN_RATE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_STEPS = 360;

    /** The totals at each step, followed by those from which the latest rates were computed. */
    private final List<Sample> samples = new ArrayList<>();

    private Rates rates = new Rates(0, 0, 0, 0, 0);
    private final Map<String, Long> readsAt = new HashMap<>();
    private Count total = new Count(0, 0, 0);
    private Answer.@Nullable Figures last;

    /** The number of operations since the first poll. */
    public record Count(long written, long taken, long read) {
        /** Ignores negative changes, so that counts never fall. */
        Count plus(long moreWritten, long moreTaken, long moreRead) {
            return new Count(
                    written + Math.max(0, moreWritten), taken + Math.max(0, moreTaken), read + Math.max(0, moreRead));
        }
    }

    /** The figures of one poll, and the totals up to that poll. */
    public record Reading(Answer.Figures figures, Count total) {}

    /**
     * The operations per second during an interval.
     *
     * @param at the space time at the end of the interval
     * @param entries the number of entries at that time
     */
    public record Rates(long at, double written, double taken, double read, long entries) {}

    private record Sample(long atMillis, long nanos, Count total, long entries) {
        Rates since(Sample before) {
            double seconds = Math.max(1, nanos - before.nanos) / 1e9;
            return new Rates(
                    atMillis,
                    (total.written - before.total.written) / seconds,
                    (total.taken - before.total.taken) / seconds,
                    (total.read - before.total.read) / seconds,
                    entries);
        }
    }

    /**
     * Adds the counters that a host has reported.
     *
     * @param place identifies the host
     */
    public synchronized Reading update(Answer.Figures figures, String place, long nanos) {
        Answer.Figures before = last;
        long reads =
                figures.types().stream().mapToLong(Answer.TypeFigures::read).sum();
        if (before != null
                && (figures.lastEntry() < before.lastEntry() || figures.sinceMillis() != before.sinceMillis())) {
            readsAt.clear(); // a new space with the same name, so all of its counts are new
            count(figures, List.of(), reads);
        } else if (before != null) {
            count(figures, before.types(), reads - readsAt.getOrDefault(place, reads));
        }
        readsAt.put(place, reads);
        last = figures;
        long entries =
                figures.types().stream().mapToLong(Answer.TypeFigures::entries).sum();
        add(new Sample(figures.nowMillis(), nanos, total, entries));
        return new Reading(figures, total);
    }

    /** Ignores a poll that follows the previous one too closely for a meaningful rate. */
    private void add(Sample sample) {
        int size = samples.size();
        if (size > 0 && sample.nanos - samples.getLast().nanos < MIN_RATE_NANOS) {
            return;
        }
        rates = sample.since(size == 0 ? sample : samples.getLast());
        if (size > 1 && samples.getLast().nanos - samples.get(size - 2).nanos < STEP_NANOS) {
            samples.removeLast();
        } else if (size > MAX_STEPS) {
            samples.removeFirst();
        }
        samples.add(sample);
    }

    private void count(Answer.Figures figures, List<Answer.TypeFigures> before, long reads) {
        var earlier = new HashMap<Integer, Answer.TypeFigures>();
        before.forEach(type -> earlier.put(type.type(), type));
        long written = 0;
        long taken = 0;
        for (Answer.TypeFigures now : figures.types()) {
            Answer.TypeFigures then =
                    earlier.getOrDefault(now.type(), new Answer.TypeFigures(now.type(), 0, 0, 0, 0, 0, 0));

            written += now.written() - then.written();
            taken += now.taken() - then.taken();
        }
        total = total.plus(written, taken, reads);
    }

    /** Returns the totals for all types. */
    public synchronized Count total() {
        return total;
    }

    /** Returns the latest rates. They are 0 after the first poll. */
    public synchronized Rates rates() {
        return rates;
    }

    /** Returns the rates of the last hour in steps of about ten seconds, oldest first. The last step may be shorter. */
    public synchronized List<Rates> history() {
        return IntStream.range(1, samples.size())
                .mapToObj(i -> samples.get(i).since(samples.get(i - 1)))
                .toList();
    }
}
