package org.gridspace.common;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations as people type them, such as {@code 500ms}, {@code 90s}, {@code 2 min}, {@code 1.5h} or {@code
 * 1h30m}, and in the ISO 8601 form {@code PT90S}. Durations are never negative, and always fit into a {@code long} of
 * milliseconds.
 */
public final class DurationParser {
    private static final Pattern NUMBER = Pattern.compile("\\+?\\d{1,30}");
    private static final Pattern ISO_START = Pattern.compile("[-+]?p");
    private static final Pattern PART = Pattern.compile("\\h*(\\d{1,30}(?:\\.\\d{1,9})?)[\\h\\s]*([a-z]{1,12})\\h*");

    private DurationParser() {}

    /**
     * Parses a duration that must have a unit.
     *
     * @throws IllegalArgumentException if the text is not a duration; the message shows the accepted form
     */
    public static Duration parse(String text) {
        String stripped = text.strip();
        if (NUMBER.matcher(stripped).matches()) {
            throw new IllegalArgumentException(
                    "'" + stripped + "' has no unit; use " + stripped + "s or " + stripped + "ms");
        }
        String lower = stripped.toLowerCase(Locale.ROOT);
        return checked(
                stripped, ISO_START.matcher(lower).lookingAt() ? isoNanos(stripped) : nanosOfParts(stripped, lower));
    }

    /**
     * Parses a duration, and reads a whole number without a unit in the given unit.
     *
     * @throws IllegalArgumentException if the text is not a duration; the message shows the accepted form
     */
    public static Duration parse(String text, ChronoUnit defaultUnit) {
        String stripped = text.strip();
        return NUMBER.matcher(stripped).matches() ? checked(stripped, nanos(stripped, defaultUnit)) : parse(text);
    }

    /** Adds up the parts, whose units must go from large to small so that a typing error is not misread. */
    private static BigDecimal nanosOfParts(String text, String lower) {
        BigDecimal nanos = BigDecimal.ZERO;
        ChronoUnit previous = ChronoUnit.FOREVER;
        Matcher part = PART.matcher(lower);
        int position = 0;
        do {
            if (!part.region(position, lower.length()).lookingAt()) {
                throw invalid(text);
            }
            ChronoUnit unit = unit(part.group(2), text);
            if (unit.compareTo(previous) >= 0) {
                throw invalid(text);
            }
            nanos = nanos.add(nanos(part.group(1), unit));
            previous = unit;
            position = part.end();
        } while (position < lower.length());
        return nanos;
    }

    private static ChronoUnit unit(String name, String text) {
        return switch (name) {
            case "ms", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
            case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
            case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
            case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
            case "d", "day", "days" -> ChronoUnit.DAYS;
            default -> throw invalid(text);
        };
    }

    private static BigDecimal nanos(String number, ChronoUnit unit) {
        return new BigDecimal(number)
                .multiply(BigDecimal.valueOf(unit.getDuration().toNanos()));
    }

    private static BigDecimal isoNanos(String text) {
        try {
            Duration duration = Duration.parse(text);
            if (duration.isNegative()) {
                throw invalid(text);
            }
            return BigDecimal.valueOf(duration.getSeconds())
                    .movePointRight(9)
                    .add(BigDecimal.valueOf(duration.getNano()));
        } catch (DateTimeParseException e) {
            throw invalid(text);
        }
    }

    private static Duration checked(String text, BigDecimal nanos) {
        BigDecimal[] millisAndNanos = nanos.divideAndRemainder(BigDecimal.valueOf(1_000_000));
        if (millisAndNanos[0].compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("the duration '" + text + "' is too long; check its unit");
        }
        return Duration.ofMillis(millisAndNanos[0].longValue()).plusNanos(millisAndNanos[1].longValue());
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("'" + text + "' is not a duration; write one such as 90s, 2m or 1h30m");
    }
}
