package org.gridspace.insight;

import java.util.List;
import org.gridspace.insight.FlowFigures.Sample;

/**
 * The rates at which entries join and leave a backlog. Immutable.
 *
 * @param isKnown whether the host has watched the class for long enough; otherwise, both rates are 0
 */
public record Trend(boolean isKnown, long inPerHour, long outPerHour) {
    /** The value for a class that is too new. */
    public static final Trend UNKNOWN = new Trend(false, 0, 0);

    /** The longest time over which rates are averaged. */
    public static final long WINDOW_MILLIS = 60_000;

    private static final long SHORTEST_MILLIS = 10_000;
    private static final double HOUR_MILLIS = 3_600_000;

    /** The factor and the number of entries from which a higher speed in the last seconds is no coincidence. */
    private static final double SPEED_UP = 1.3;

    private static final int MIN_DEPARTURES = 5;

    /** The share of a limit from which it explains a backlog. */
    private static final double AT_LIMIT = 0.8;

    /**
     * Looks at the second half of the backlog's life, in which the backlog of a burst shrinks.
     *
     * @param samples oldest first, ending with the present
     * @param ageMillis the time for which the oldest entry of the backlog has waited
     * @param others the ready entries outside the backlog that were written in the last {@link #WINDOW_MILLIS}
     */
    public static Trend of(List<Sample> samples, long ageMillis, long others) {
        Sample now = samples.get(samples.size() - 1);
        Sample then = before(samples, Math.max(WINDOW_MILLIS, Math.min(ageMillis, 2 * WINDOW_MILLIS)) / 2);
        long millis = now.atMillis() - then.atMillis();
        if (millis < SHORTEST_MILLIS) {
            return UNKNOWN;
        }
        long grown = now.ready() + now.held() - then.ready() - then.held() - others * millis / WINDOW_MILLIS;
        long in = perHour(Math.max(0, grown + departures(then, now)), millis);
        long out = perHour(departures(then, now), millis);
        Sample lately = before(samples, SHORTEST_MILLIS);
        long speed = perHour(departures(lately, now), now.atMillis() - lately.atMillis());
        long earlier = perHour(departures(then, lately), lately.atMillis() - then.atMillis());
        boolean hasSpedUp = departures(lately, now) >= MIN_DEPARTURES && speed > SPEED_UP * earlier;
        return new Trend(true, in, hasSpedUp ? speed : out);
    }

    /** Returns the latest sample that has the given age, or else the oldest. */
    private static Sample before(List<Sample> samples, long ageMillis) {
        long millis = samples.get(samples.size() - 1).atMillis() - ageMillis;
        return samples.stream().reduce(samples.get(0), (found, each) -> each.atMillis() <= millis ? each : found);
    }

    private static long departures(Sample from, Sample to) {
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
