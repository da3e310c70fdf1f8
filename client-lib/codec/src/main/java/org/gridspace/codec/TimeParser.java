package org.gridspace.codec;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses dates and times typed by users: ISO 8601 and other unambiguous formats. Rejects input that the JDK's parsers
 * would silently adjust, such as a local time skipped by daylight saving time. Stateless.
 */
final class TimeParser {
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([./-]?)(\\d{1,2})\\2(\\d{1,2})");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([./-])(\\d{1,2})\\2(\\d{4})");
    private static final int MONTHS = 12;

    private TimeParser() {}

    static LocalDate toDate(String text) {
        Matcher parts = YEAR_FIRST.matcher(text);
        if (parts.matches() && (!parts.group(2).isEmpty() || text.length() == 8)) {
            return LocalDate.of(number(parts, 1), number(parts, 3), number(parts, 4));
        }
        parts = YEAR_LAST.matcher(text);
        if (!parts.matches()) {
            return LocalDate.parse(text);
        }
        int year = number(parts, 4);
        int one = number(parts, 1);
        int other = number(parts, 3);
        if (one <= MONTHS && other <= MONTHS && one != other) {
            throw new AmbiguousValueException("day and month are ambiguous; write " + LocalDate.of(year, other, one)
                    + " or " + LocalDate.of(year, one, other));
        }
        return one > MONTHS ? LocalDate.of(year, other, one) : LocalDate.of(year, one, other);
    }

    private static int number(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }

    static LocalTime toTime(String text) {
        return LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
    }

    static LocalDateTime toDateTime(String text) {
        String[] parts = text.split("[Tt]|\\s+", 2);
        return parts.length == 2 ? toDate(parts[0]).atTime(toTime(parts[1])) : LocalDateTime.parse(text);
    }

    static Instant toInstant(String text) {
        TemporalAccessor parsed = DateTimeFormatter.ISO_INSTANT.parse(withIsoSeparator(text));
        if (parsed.query(DateTimeFormatter.parsedLeapSecond())) {
            throw new AmbiguousValueException("leap seconds are not supported");
        }
        return Instant.from(parsed);
    }

    static Date toTimestamp(String text) {
        Instant instant = toInstant(text);
        Date date = Date.from(instant);
        if (!date.toInstant().equals(instant)) {
            throw new AmbiguousValueException(
                    "the precision is limited to milliseconds; omit the further digits, or use the type instant");
        }
        return date;
    }

    /** Drops the digits after the milliseconds, unless they are all zero. */
    static String withoutMicroseconds(String text) {
        return text.replaceFirst("(\\.\\d{3})(?=0*+[1-9])\\d{1,6}(?!\\d)", "$1");
    }

    static ZonedDateTime toZoned(String text) {
        TemporalAccessor parsed = DateTimeFormatter.ISO_ZONED_DATE_TIME.parse(withIsoSeparator(text));
        ZonedDateTime value = ZonedDateTime.from(parsed);
        if (!value.toLocalDateTime().equals(LocalDateTime.of(LocalDate.from(parsed), LocalTime.from(parsed)))) {
            throw new AmbiguousValueException("the offset does not match the zone; at that instant, clocks in "
                    + value.getZone() + " showed " + value);
        }
        return value;
    }

    /** Replaces the whitespace between the date and the time with a {@code T}. */
    static String withIsoSeparator(String text) {
        return text.replaceFirst("^(\\S*\\d)\\s+(?=\\d)", "$1T");
    }
}
