package org.gridspace.admin.space;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.queue.OperationCounter;

/**
 * Computes the operations per second of a space from the counts at consecutive polls. Confined to one thread at a time.
 */
final class OperationRateMeter {
    private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Map<Integer, OperationCounter.Count> types = new HashMap<>();
    private OperationCounter.Count total = new OperationCounter.Count(0, 0, 0);
    private Rates rates = new Rates(0, 0, 0);
    private Map<Integer, Rates> ratesOfTypes = Map.of();
    private long sinceNanos;
    private long untilMillis;
    private boolean started;

    /** Operations per second. */
    record Rates(double written, double taken, double read) {
        static Rates between(OperationCounter.Count before, OperationCounter.Count now, long nanos) {
            double seconds = nanos / 1e9;
            return new Rates(
                    (now.written() - before.written()) / seconds,
                    (now.taken() - before.taken()) / seconds,
                    (now.read() - before.read()) / seconds);
        }
    }

    /**
     * Updates the rates after a poll. A poll that closely follows the previous one is ignored, because the interval is
     * too short to be meaningful.
     *
     * @param nowMillis space time
     * @return whether the poll was used
     */
    boolean update(OperationCounter counter, Iterable<Integer> numbers, long nanos, long nowMillis) {
        if (started && nanos - sinceNanos < MIN_INTERVAL_NANOS) {
            return false;
        }
        if (started) {
            rates = Rates.between(total, counter.total(), nanos - sinceNanos);
            var fresh = new HashMap<Integer, Rates>();
            numbers.forEach(type -> fresh.put(
                    type,
                    Rates.between(
                            types.getOrDefault(type, new OperationCounter.Count(0, 0, 0)),
                            counter.of(type),
                            nanos - sinceNanos)));
            ratesOfTypes = fresh;
        }
        numbers.forEach(type -> types.put(type, counter.of(type)));
        total = counter.total();
        sinceNanos = nanos;
        untilMillis = nowMillis;
        started = true;
        return true;
    }

    /** Returns the space time up to which the rates were measured. */
    long untilMillis() {
        return untilMillis;
    }

    /** Returns the rates for all entries. */
    Rates all() {
        return rates;
    }

    /** Returns the rates for the entries of one type. */
    Rates of(int type) {
        return ratesOfTypes.getOrDefault(type, new Rates(0, 0, 0));
    }
}
