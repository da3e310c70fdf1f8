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
 * Dates and times as people type them: ISO 8601, and other forms that can mean one day only. What Java's parsers would quietly change,
 * as an hour that a clock never showed, is refused. Static functions.
 */
final class TimeText {
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([./-]?)(\\d{1,2})\\2(\\d{1,2})");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([./-])(\\d{1,2})\\2(\\d{4})");
    private static final int MONTHS = 12;

    private TimeText() {}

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
            throw new NotMeant("write " + LocalDate.of(year, other, one) + " or " + LocalDate.of(year, one, other));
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
        TemporalAccessor parsed = DateTimeFormatter.ISO_INSTANT.parse(joined(text));
        if (parsed.query(DateTimeFormatter.parsedLeapSecond())) {
            throw new NotMeant("Java's time has no leap seconds");
        }
        return Instant.from(parsed);
    }

    static Date toTimestamp(String text) {
        Instant instant = toInstant(text);
        Date date = Date.from(instant);
        if (!date.toInstant().equals(instant)) {
            throw new NotMeant("it has milliseconds and nothing finer; an instant could hold it");
        }
        return date;
    }

    static ZonedDateTime toZoned(String text) {
        TemporalAccessor parsed = DateTimeFormatter.ISO_ZONED_DATE_TIME.parse(joined(text));
        ZonedDateTime value = ZonedDateTime.from(parsed);
        if (!value.toLocalDateTime().equals(LocalDateTime.of(LocalDate.from(parsed), LocalTime.from(parsed)))) {
            throw new NotMeant("clocks in " + value.getZone() + " showed " + value + " then");
        }
        return value;
    }

    /** With a T where a blank stands between date and time. */
    static String joined(String text) {
        return text.replaceFirst("^(\\S*\\d)\\s+(?=\\d)", "$1T");
    }
}
