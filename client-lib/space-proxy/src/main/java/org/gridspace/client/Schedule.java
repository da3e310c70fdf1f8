package org.gridspace.client;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.consumer.CronExpression;
import org.jspecify.annotations.Nullable;

/** The times at which {@link TypedSpace#schedule} writes an entry. Immutable. */
@PublicApi
public final class Schedule {
    /** The largest number of characters in the name of a schedule. */
    public static final int MAX_NAME_LENGTH = 1024;

    private static final String EVERY = "every ";
    private static final String IN = " in ";

    private final String text; // stored in the space
    private final UnaryOperator<Instant> next;

    private Schedule(String text, UnaryOperator<Instant> next) {
        this.text = text;
        this.next = next;
    }

    /**
     * Returns the times of a cron expression, such as {@code 30 2 * * MON-FRI}. Its five fields are the minute, the hour, the day of
     * the month, the month and the day of the week. One of the two days must start with {@code *}.
     *
     * <p>A time that daylight saving skips is due when the clocks change. A time that it repeats is due only the first time,
     * unless the expression matches every hour.
     *
     * @throws IllegalArgumentException if the expression is invalid, or matches no date. For the six fields of Spring, the
     *     message gives the equal expression if there is one
     */
    public static Schedule cron(String expression, ZoneId zone) {
        var cron = new CronExpression(Objects.requireNonNull(expression, "the cron expression must not be null"));
        Objects.requireNonNull(zone, "the time zone must not be null");
        cron.requireOneKindOfDay();
        return of(cron, zone);
    }

    private static Schedule of(CronExpression cron, ZoneId zone) {
        return new Schedule(cron + IN + zone.getId(), after -> cron.next(after, zone));
    }

    /**
     * Returns the multiples of a period since the start of 1970 in UTC, so that all programs agree on the times.
     *
     * @param period must be positive; it is rounded up to milliseconds
     */
    public static Schedule every(Duration period) {
        if (period.isNegative() || period.isZero()) {
            throw new IllegalArgumentException("the period of a schedule must be positive, but is " + period);
        }
        long millis = JiniDurations.millis(period);
        return new Schedule(
                EVERY + Duration.ofMillis(millis),
                after -> Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), millis) + 1) * millis));
    }

    /** Returns the schedule with the given {@link #toString text}. */
    static Schedule parse(String text) {
        if (text.startsWith(EVERY)) {
            return every(Duration.parse(text.substring(EVERY.length())));
        }
        int end = text.lastIndexOf(IN);
        return of(new CronExpression(text.substring(0, end)), ZoneId.of(text.substring(end + IN.length())));
    }

    /** Returns the first due time after the given time. */
    public Instant next(Instant after) {
        return next.apply(after);
    }

    long nextMillis(long afterMillis) {
        return next(Instant.ofEpochMilli(afterMillis)).toEpochMilli();
    }

    /** Returns the latest due time up to now, but at least a known one. It searches by halving, as millions may have been missed. */
    long latestMillis(long dueMillis, long nowMillis) {
        long latest = dueMillis;
        long bound = nowMillis;
        while (latest < bound) {
            long middle = latest + (bound - latest) / 2;
            long following = nextMillis(middle);
            if (following <= nowMillis) {
                latest = following;
            } else {
                bound = middle;
            }
        }
        return latest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Schedule schedule && text.equals(schedule.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Returns a text such as {@code 0 2 * * * in Europe/Berlin} or {@code every PT5M}. */
    @Override
    public String toString() {
        return text;
    }
}
