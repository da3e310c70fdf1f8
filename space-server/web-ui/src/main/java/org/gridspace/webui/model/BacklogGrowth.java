package org.gridspace.webui.model;

import java.util.List;
import java.util.Optional;
import org.gridspace.insight.FlowFigures.Sample;

/**
 * Describes a backlog that is old, large and still growing. Immutable.
 *
 * @param in the entries per second that have arrived
 * @param out the entries per second that leave
 * @param held the most entries that were held at once
 */
record BacklogGrowth(double in, double out, long held) {
    private static final long OLD_MILLIS = 45_000;

    /** The work from which a backlog is more than a few bursts that have come close together. */
    private static final int LARGE_SECONDS = 120;

    /** The time within which entries must have arrived. */
    private static final long ARRIVAL_MILLIS = 60_000;

    /** The shortest time over which the present speed of the consumers is measured. */
    private static final long SPEED_MILLIS = 10_000;

    /**
     * Looks at the second half of the backlog's life, in which the backlog of a burst shrinks. Growth counts only above two
     * standard deviations of random arrivals.
     *
     * @param samples oldest first, ending with the present
     * @param ageMillis for how long the consumers have had entries to claim
     * @param wasGrowing halves the thresholds, so that an alert does not come and go with each burst
     */
    static Optional<BacklogGrowth> of(List<Sample> samples, long ageMillis, boolean wasGrowing) {
        Sample now = samples.get(samples.size() - 1);
        List<Sample> window = since(samples, now.atMillis() - ageMillis / 2);
        Sample then = window.get(0);
        double leniency = wasGrowing ? 2 : 1;
        long grown = backlogOf(now) - backlogOf(then);
        long arrived = arrivals(then, now);
        if (ageMillis * leniency < OLD_MILLIS
                || grown <= 0
                || grown * leniency <= 2 * Math.sqrt((double) arrived)
                || arrivals(since(window, now.atMillis() - ARRIVAL_MILLIS).get(0), now) <= 0) {
            return Optional.empty();
        }
        Sample lately = window.stream()
                .filter(sample -> now.atMillis() - sample.atMillis() >= SPEED_MILLIS)
                .reduce(then, (earlier, later) -> later);
        double in = arrived * 1e3 / (now.atMillis() - then.atMillis());
        double out = Math.max(speed(then, now), speed(lately, now));
        long held = window.stream().mapToLong(Sample::held).max().orElse(0);
        return out < in && now.ready() * leniency >= out * LARGE_SECONDS
                ? Optional.of(new BacklogGrowth(in, out, held))
                : Optional.empty();
    }

    private static List<Sample> since(List<Sample> samples, long millis) {
        return samples.stream().filter(sample -> sample.atMillis() >= millis).toList();
    }

    private static long backlogOf(Sample sample) {
        return sample.ready() + sample.held();
    }

    private static long departures(Sample from, Sample to) {
        return Math.max(0, to.written() - from.written() + from.entries() - to.entries());
    }

    /** Includes the delayed entries that have become due. */
    private static long arrivals(Sample from, Sample to) {
        return backlogOf(to) - backlogOf(from) + departures(from, to);
    }

    private static double speed(Sample from, Sample to) {
        return departures(from, to) * 1e3 / (to.atMillis() - from.atMillis());
    }
}
