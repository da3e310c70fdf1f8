package org.gridspace.client.consumer;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.Texts;
import org.jspecify.annotations.Nullable;

/** A cron expression with five fields, as described at {@code Schedule.cron}. Immutable. */
public final class CronExpression {
    private static final int MAX_LENGTH = 1024;

    /** The longest time between two equal dates on the same day of the week, which is that of February 29. */
    private static final int CYCLE_YEARS = 40;

    /** Stands for {@code L} among the days of the month. */
    private static final int LAST_DAY = 0;

    private static final int SUNDAY = 7;
    private static final Pattern ITEM = Pattern.compile("(?:[*?]|(\\w{1,9})(?:-(\\w{1,9}))?)(?:/(\\d{1,9}))?");
    private static final String QUARTZ_DAY = "L-\\d+|\\w*[LW]|\\w+#\\d+";
    private static final String BOTH_DAYS =
            "To require both, restrict only one, and check the other in the schedule's function";
    private static final Map<String, String> MACROS = Map.of(
            "@HOURLY", "0 * * * *",
            "@DAILY", "0 0 * * *",
            "@MIDNIGHT", "0 0 * * *",
            "@WEEKLY", "0 0 * * 0",
            "@MONTHLY", "0 0 1 * *",
            "@YEARLY", "0 0 1 1 *",
            "@ANNUALLY", "0 0 1 1 *");

    private static final Field MINUTE = new Field("minute", 0, 59, "");
    private static final Field HOUR = new Field("hour", 0, 23, "");
    private static final Field DAY = new Field("day of the month", 1, 31, "");
    private static final Field MONTH = new Field("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC");
    private static final Field WEEKDAY = new Field("day of the week", 0, SUNDAY, "SUN MON TUE WED THU FRI SAT");

    private final String text;
    private final int[] minutes;
    private final int[] hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;
    private final boolean needsBothDays;

    /** @param names the names of the values from {@code first} on, separated by spaces */
    private record Field(String title, int first, int last, String names) {}

    /** @throws IllegalArgumentException if the expression is invalid, or matches no date */
    public CronExpression(String expression) {
        if (expression.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("a cron expression can have at most " + MAX_LENGTH + " characters");
        }
        String plain = expression.strip().replaceAll("\\s+", " ").toUpperCase(Locale.ROOT);
        text = MACROS.getOrDefault(plain, plain);
        String[] fields = text.split(" ", -1);
        if (fields.length == 6) {
            throw invalid("there is no field for seconds. " + equalToSprings(fields));
        } else if (fields.length != 5) {
            throw invalid("it needs five fields: minute, hour, day of the month, month and day of the week"
                    + (fields.length > 5 ? ". There is no field for seconds or years; see Schedule.every" : ""));
        }
        minutes = parse(fields[0], MINUTE).stream().toArray();
        hours = parse(fields[1], HOUR).stream().toArray();
        days = parse(fields[2], DAY);
        months = parse(fields[3], MONTH);
        weekdays = parse(fields[4], WEEKDAY);
        weekdays.set(SUNDAY, weekdays.get(SUNDAY) || weekdays.get(0));
        needsBothDays = isAny(fields[2]) || isAny(fields[4]);
        if (LocalDate.EPOCH.datesUntil(LocalDate.EPOCH.plusYears(CYCLE_YEARS)).noneMatch(this::matches)) {
            throw invalid("none of its months has such a day");
        }
    }

    /** Returns a sentence with the expression that is due at the same times as six fields are in Spring, or why there is none. */
    private static String equalToSprings(String[] fields) {
        String none = "No expression here is equal to this one in Spring, because ";
        if (!fields[0].matches("0+")) {
            return none + "a cron schedule is due only at full minutes; see Schedule.every";
        } else if (Pattern.compile("(SUN|7)-(SUN|7)").matcher(fields[5]).find()) {
            return none + "the versions of Spring disagree on a range from Sunday to Sunday";
        }
        String time = fields[1] + " " + fields[2] + " ";
        String month = " " + fields[4] + " ";
        // Spring's week starts on Monday, and its Sunday is 0 only at the start of a range.
        String weekday = fields[5]
                .replace("*/", "1/")
                .replace("SUN/", "7/")
                .replace("7-", "SUN-")
                .replace("0-SUN", "0-7");
        try {
            var cron = new CronExpression(time + fields[3] + month + weekday);
            if (!cron.needsBothDays) {
                if (cron.weekdays.nextClearBit(1) > SUNDAY) {
                    cron = new CronExpression(time + fields[3] + month + "*");
                } else if (cron.days.nextClearBit(1) > DAY.last()) {
                    cron = new CronExpression(time + "*" + month + weekday);
                } else {
                    return none + "Spring requires both kinds of day to match. " + BOTH_DAYS;
                }
            }
            return "The expression that is equal to this one in Spring is '" + cron.text.replace('?', '*') + "'";
        } catch (IllegalArgumentException e) {
            return none + String.valueOf(e.getMessage()).replaceFirst(".*?' is invalid: ", "");
        }
    }

    /** Refuses an expression that restricts both kinds of day. Stored schedules may have one, and keep crontab's meaning. */
    public void requireOneKindOfDay() {
        if (!needsBothDays) {
            throw invalid(
                    "it restricts both kinds of day. In crontab, a date must match either, and in Spring both. For either,"
                            + " declare two schedules. " + BOTH_DAYS);
        }
    }

    private static boolean isAny(String field) {
        return field.startsWith("*") || field.startsWith("?");
    }

    private BitSet parse(String list, Field field) {
        var values = new BitSet();
        for (String item : list.split(",", -1)) {
            if (field.equals(DAY) && item.equals("L")) {
                values.set(LAST_DAY);
            } else if ((field.equals(DAY) || field.equals(WEEKDAY)) && item.matches(QUARTZ_DAY)) {
                throw invalid("the " + field.title() + " '" + item + "' is a form of Quartz and Spring. Of those, only"
                        + " L for the last day of the month is supported; check the date in the schedule's function");
            } else {
                addRange(item, field, values);
            }
        }
        return values;
    }

    private void addRange(String item, Field field, BitSet values) {
        Matcher parts = ITEM.matcher(item);
        if (!parts.matches()) {
            throw invalid("the " + field.title() + " '" + item + "' has none of the forms *, 5, 1-5 and */5");
        }
        String from = parts.group(1);
        String to = parts.group(2);
        String stride = parts.group(3);
        int first = from == null ? field.first() : value(from, field);
        int last = to != null ? value(to, field) : from == null || stride != null ? field.last() : first;
        int step = stride == null ? 1 : Integer.parseInt(stride);
        if (field.equals(WEEKDAY) && last == 0 && first > 0) {
            last = SUNDAY;
        }
        if (first > last) {
            throw invalid("the range " + item + " ends before it starts; write two ranges with a comma");
        } else if (step == 0 || step > field.last() - field.first() + 1) {
            throw invalid("the step of " + item + " does not fit into the " + field.title() + "; see Schedule.every");
        }
        for (int value = first; value <= last; value += step) {
            values.set(value);
        }
    }

    private int value(String word, Field field) {
        int index = List.of(field.names().split(" ", -1)).indexOf(word);
        int value = index >= 0 ? field.first() + index : word.matches("\\d+") ? Integer.parseInt(word) : -1;
        if (value < field.first() || value > field.last()) {
            throw invalid("the " + field.title() + " must be from " + field.first() + " to " + field.last()
                    + (field.names().isEmpty() ? "" : " or one of " + field.names()) + ", but is " + word);
        }
        return value;
    }

    private IllegalArgumentException invalid(String cause) {
        String message = "the cron expression '" + text + "' is invalid: " + cause;
        return new IllegalArgumentException(Texts.cleaned(message, message.length()));
    }

    private boolean matches(LocalDate date) {
        boolean isDay =
                days.get(date.getDayOfMonth()) || (days.get(LAST_DAY) && date.getDayOfMonth() == date.lengthOfMonth());
        boolean isWeekday = weekdays.get(date.getDayOfWeek().getValue());
        return months.get(date.getMonthValue()) && (needsBothDays ? isDay && isWeekday : isDay || isWeekday);
    }

    /** Returns the first matching time after the given one. */
    public Instant next(Instant after, ZoneId zone) {
        for (LocalDate date = LocalDate.ofInstant(after, zone); ; date = date.plusDays(1)) {
            if (!matches(date)) {
                continue;
            }
            Instant time = nextOn(date, after, zone);
            if (time != null) {
                return time;
            }
        }
    }

    /** An expression for every hour also matches the second pass of an hour that daylight saving repeats. */
    private @Nullable Instant nextOn(LocalDate date, Instant after, ZoneId zone) {
        Instant repeated = null;
        for (int hour : hours) {
            for (int minute : minutes) {
                LocalDateTime local = date.atTime(hour, minute);
                Instant time = resolve(local, zone);
                if (time.isAfter(after)) {
                    return repeated != null && repeated.isBefore(time) ? repeated : time;
                } else if (repeated == null && hours.length == HOUR.last() + 1) {
                    Instant second =
                            local.atZone(zone).withLaterOffsetAtOverlap().toInstant();
                    repeated = second.isAfter(after)
                                    && zone.getRules().getValidOffsets(local).size() > 1
                            ? second
                            : null;
                }
            }
        }
        return repeated;
    }

    /** A skipped time becomes the moment of the change, and a repeated time its first occurrence. */
    private static Instant resolve(LocalDateTime time, ZoneId zone) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return change != null && change.isGap()
                ? change.getInstant()
                : time.atZone(zone).toInstant();
    }

    /** Returns the five fields in upper case, separated by single spaces. */
    @Override
    public String toString() {
        return text;
    }
}
