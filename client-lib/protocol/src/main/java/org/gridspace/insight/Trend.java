package org.gridspace.insight;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rates at which entries join and leave a backlog. Immutable.
 *
 * @param isKnown whether the host has watched the class for long enough; otherwise, both rates are 0
 * @param grows whether the backlog has grown throughout the last minute
 */
public record Trend(boolean isKnown, boolean grows, long inPerHour, long outPerHour) {
    /** The value for a class that is too new. */
    public static final Trend UNKNOWN = new Trend(false, false, 0, 0);

    /** The longest time over which rates are averaged. */
    public static final long WINDOW_MILLIS = 60_000;

    private static final long SHORTEST_MILLIS = 10_000;
    private static final double HOUR_MILLIS = 3_600_000;

    /** The factor and the number of entries from which a higher speed in the last seconds is no coincidence. */
    private static final double SPEED_UP = 1.3;

    private static final int MIN_DEPARTURES = 5;

    /** The number of successive periods in which a backlog must have grown for that to be steady. */
    private static final int PERIODS = 3;

    /** The share of a limit from which it explains a backlog. */
    private static final double AT_LIMIT = 0.8;

    /** The size of a class at one moment. Transactions hold {@code held} entries, and {@code entries} counts all states. */
    public record Sample(long atMillis, long ready, long held, long entries, long written) {}

    /**
     * Looks at the second half of the backlog's life, in which the backlog of a burst shrinks, or at the time since a steady growth
     * has turned.
     *
     * @param samples oldest first, ending with the present
     * @param ageMillis the time for which the oldest entry of the backlog has waited
     * @param others the ready entries outside the backlog that were written in the last {@link #WINDOW_MILLIS}
     * @param sinceMillis the time before which the entries waited for something other than their turn
     */
    public static Trend of(List<Sample> samples, long ageMillis, long others, long sinceMillis) {
        Sample now = samples.get(samples.size() - 1);
        Sample half = before(samples, Math.max(WINDOW_MILLIS, Math.min(ageMillis, 2 * WINDOW_MILLIS)) / 2);
        Sample then =
                peak(samples).filter(each -> each.atMillis() > half.atMillis()).orElse(half);
        long millis = now.atMillis() - then.atMillis();
        if (millis < SHORTEST_MILLIS) {
            return UNKNOWN;
        }
        long grown = size(now) - size(then) - others * millis / WINDOW_MILLIS;
        long in = perHour(Math.max(0, grown + departures(then, now)), millis);
        long out = perHour(departures(then, now), millis);
        Sample lately = before(samples, SHORTEST_MILLIS);
        long speed = perHour(departures(lately, now), now.atMillis() - lately.atMillis());
        long earlier = perHour(departures(then, lately), lately.atMillis() - then.atMillis());
        boolean hasSpedUp = departures(lately, now) >= MIN_DEPARTURES && speed > SPEED_UP * earlier;
        boolean grows = ageMillis >= SHORTEST_MILLIS && hasGrownThroughout(samples, others, sinceMillis);
        return new Trend(true, grows, in, hasSpedUp ? speed : out);
    }

    /** Returns the sample since which the backlog has only shrunk. Between batches, it has shrunk before too, and there is none. */
    private static Optional<Sample> peak(List<Sample> samples) {
        int last = samples.size() - 1;
        int peak = last;
        while (peak > 0 && size(samples.get(peak - 1)) >= size(samples.get(peak))) {
            peak--;
        }
        Sample top = samples.get(peak);
        boolean hasTurned = samples.get(last).atMillis() - top.atMillis() >= SHORTEST_MILLIS
                && size(top) - size(samples.get(last)) >= MIN_DEPARTURES
                && peak >= PERIODS
                && IntStream.range(peak - PERIODS, peak).allMatch(i -> size(samples.get(i)) < size(samples.get(i + 1)));
        return hasTurned ? Optional.of(top) : Optional.empty();
    }

    /** Random bursts can make each period grow, but their backlog shrinks between some of the samples. */
    private static boolean hasGrownThroughout(List<Sample> samples, long others, long sinceMillis) {
        long periodMillis = WINDOW_MILLIS / PERIODS;
        Sample first = before(samples, WINDOW_MILLIS);
        return first.atMillis() > sinceMillis
                && first.ready() > 0
                && IntStream.range(samples.indexOf(first), samples.size() - 2)
                        .allMatch(i -> size(samples.get(i)) - size(samples.get(i + 1)) < MIN_DEPARTURES)
                && samples.get(samples.size() - 1).atMillis() - first.atMillis() >= WINDOW_MILLIS
                && IntStream.range(0, PERIODS)
                        .mapToLong(i ->
                                size(before(samples, i * periodMillis)) - size(before(samples, (i + 1) * periodMillis)))
                        .allMatch(grown -> grown > others / 2);
    }

    private static long size(Sample sample) {
        return sample.ready() + sample.held();
    }

    /** Returns the latest sample that has the given age, or else the oldest. */
    private static Sample before(List<Sample> samples, long ageMillis) {
        long millis = samples.get(samples.size() - 1).atMillis() - ageMillis;
        return samples.stream().reduce(samples.get(0), (found, each) -> each.atMillis() <= millis ? each : found);
    }

    /** Returns the number of entries that have left the space between two samples. */
    public static long departures(Sample from, Sample to) {
        return Math.max(0, to.written() - from.written() + from.entries() - to.entries());
    }

    private static long perHour(long count, long millis) {
        return Math.round(count * HOUR_MILLIS / Math.max(1, millis));
    }

    /** Returns whether the backlog is known to stay or to grow. */
    public boolean lasts() {
        return isKnown && outPerHour <= inPerHour;
    }

    /** Returns whether entries leave about as fast as a limit allows. */
    public boolean reaches(Answer.Throttle limit) {
        return limit.claims() > 0 && outPerHour >= AT_LIMIT * perHour(limit.claims(), limit.periodMillis());
    }
}
