package org.gridspace.discovery;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.gridspace.common.DurationParser;

/**
 * Specifies how long to wait for a tracker or a space. A service that shows signs of life gets the longest limit,
 * because a busy machine may answer slowly; a service that is clearly absent gets a shorter one. Each limit is measured
 * from the time at which the first request is sent. Immutable.
 *
 * @param longest the limit for a service that has shown a sign of life
 * @param silent the limit while there is no response at all, and for a space that is registered but unreachable
 * @param absent the limit while every address refuses connections, or the trackers do not list the space
 */
public record WaitLimit(Duration longest, Duration silent, Duration absent) {
    /**
     * The name of the system property that sets all three limits for the whole program, to a value such as {@code 2m}.
     */
    public static final String PROPERTY = "gridspace.connect.timeout";

    /** The upper bound for a limit, which is effectively infinite. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private static final WaitLimit DEFAULT =
            new WaitLimit(Duration.ofSeconds(60), Duration.ofSeconds(15), Duration.ofSeconds(5));

    /** Clamps each limit to the range from zero to about 100 years. */
    public WaitLimit {
        longest = bounded(longest);
        silent = bounded(silent);
        absent = bounded(absent);
    }

    private static Duration bounded(Duration duration) {
        return duration.compareTo(LONGEST) > 0 ? LONGEST : duration.isNegative() ? Duration.ZERO : duration;
    }

    /**
     * Returns the limits that the system property {@value #PROPERTY} sets. The defaults are 60 seconds
     * ({@code longest}), 15 seconds ({@code silent}) and 5 seconds ({@code absent}).
     *
     * @throws IllegalArgumentException if the property is not a valid duration
     */
    public static WaitLimit standard() {
        String configured = System.getProperty(PROPERTY);
        return configured == null || configured.isBlank() ? DEFAULT : of(parse(configured));
    }

    /**
     * Returns limits that are the same in all three cases, for example to wait for a service that is still being
     * started. A negative duration is treated as zero.
     */
    public static WaitLimit of(Duration limit) {
        return new WaitLimit(limit, limit, limit);
    }

    /**
     * Parses a duration such as {@code 90s}, {@code 500ms}, {@code 2 min} or {@code 1h30m}, or an ISO 8601 duration
     * such as {@code PT90S}.
     *
     * @throws IllegalArgumentException if the text is not a duration; the message shows the expected form
     */
    public static Duration parse(String text) {
        try {
            return DurationParser.parse(text);
        } catch (IllegalArgumentException e) {
            return endless(text).orElseThrow(() -> e);
        }
    }

    /** Returns an ISO 8601 duration that is too long for {@link DurationParser}, but still valid as a limit. */
    private static Optional<Duration> endless(String text) {
        try {
            return Optional.of(Duration.parse(text.strip())).filter(duration -> duration.compareTo(LONGEST) > 0);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
