package org.gridspace.discovery;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long to wait for a tracker or a space. Whoever is there is waited for patiently, since on a busy machine the answer may take a while; what plainly isn't
 * there is given up sooner. Each time counts from when the first question is out. Immutable.
 *
 * @param longest for somebody who has shown a sign of life
 * @param silent while nothing has been heard at all, and for a space that is registered and can't be reached
 * @param absent while every address refuses connections, or the trackers know no such space
 */
public record WaitLimit(Duration longest, Duration silent, Duration absent) {
    /** The system property that sets all three for the whole program, such as {@code 2m}. */
    public static final String PROPERTY = "gridspace.connect.timeout";

    /** More is as good as for ever. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private static final WaitLimit USUAL =
            new WaitLimit(Duration.ofSeconds(60), Duration.ofSeconds(15), Duration.ofSeconds(5));
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})\\s*(ms|s|m|h)", Pattern.CASE_INSENSITIVE);

    /** Bounds the times. */
    public WaitLimit {
        longest = bounded(longest);
        silent = bounded(silent);
        absent = bounded(absent);
    }

    private static Duration bounded(Duration duration) {
        return duration.compareTo(LONGEST) > 0 ? LONGEST : duration.isNegative() ? Duration.ZERO : duration;
    }

    /** What {@value #PROPERTY} says; without it a minute, 15 and 5 seconds. */
    public static WaitLimit standard() {
        String said = System.getProperty(PROPERTY);
        return said == null || said.isBlank() ? USUAL : of(parse(said));
    }

    /** One limit whatever is there: for somebody who waits for what is only being started, too. A negative one is none at all. */
    public static WaitLimit of(Duration limit) {
        return new WaitLimit(limit, limit, limit);
    }

    /**
     * A duration as people write it: {@code 90s}, {@code 500ms}, {@code 2m}, {@code 1h}, or ISO 8601's {@code PT90S}.
     *
     * @throws IllegalArgumentException if it's none, with a message that shows the form
     */
    public static Duration parse(String text) {
        String stripped = text.strip();
        Matcher parts = FORM.matcher(stripped);
        if (parts.matches()) {
            long number = Long.parseLong(parts.group(1));
            return switch (parts.group(2).toLowerCase(java.util.Locale.ROOT)) {
                case "ms" -> Duration.ofMillis(number);
                case "s" -> Duration.ofSeconds(number);
                case "m" -> Duration.ofMinutes(number);
                default -> Duration.ofHours(number);
            };
        }
        try {
            Duration duration = Duration.parse(stripped);
            if (!duration.isNegative()) {
                return duration;
            }
        } catch (DateTimeParseException e) {
            // said below, for both forms
        }
        boolean number = !stripped.isEmpty() && stripped.chars().allMatch(c -> c >= '0' && c <= '9');
        throw new IllegalArgumentException(
                number
                        ? "'" + stripped + "' has no unit: " + stripped + "s or " + stripped + "ms?"
                        : "'" + stripped + "' is no duration such as 90s or 2m");
    }
}
