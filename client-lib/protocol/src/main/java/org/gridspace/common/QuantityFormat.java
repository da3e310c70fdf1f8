package org.gridspace.common;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** Formats counts, sizes, durations and lists of names for display. */
public final class QuantityFormat {
    private static final long SECOND = 1000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long YEAR = 365 * DAY;
    private static final int MAX_NAMES = 3;

    private QuantityFormat() {}

    /** Formats a number with thousands separators, such as {@code 90,211}. */
    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Formats a number with a noun whose plural ends in {@code s}. */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    /** Formats a number with a singular or plural noun, such as {@code 1 entry} or {@code 3 entries}. */
    public static String count(long number, String one, String more) {
        return count(number) + " " + (number == 1 ? one : more);
    }

    /** Formats a size such as {@code 446 MB}. Units are powers of 1,024, as in settings and error messages. */
    public static String bytes(long bytes) {
        if (bytes < 1000) {
            return bytes + " bytes";
        }
        double size = bytes;
        int unit = 0;
        while (size >= 999.5) {
            size /= 1024;
            unit++;
        }
        String digits = size < 9.95 ? "%.1f " : "%.0f ";
        return String.format(Locale.ROOT, digits, size) + "KMGTPE".charAt(unit - 1) + "B";
    }

    /** Formats a rate or a factor. Below ten it has two significant digits, so that a low rate does not appear as zero. */
    public static String rate(double value) {
        return value >= 9.95
                ? count(Math.round(value))
                : new BigDecimal(value)
                        .round(new MathContext(2))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    /** Formats a duration with at most two units, such as {@code 2 min 14 s}. */
    public static String time(long millis) {
        if (millis < SECOND) {
            return "under 1 s";
        } else if (millis < MINUTE) {
            return millis / SECOND + " s";
        } else if (millis < HOUR) {
            return pair(millis / MINUTE, "min", millis % MINUTE / SECOND, "s");
        } else if (millis < 2 * DAY) {
            return pair(millis / HOUR, "h", millis % HOUR / MINUTE, "min");
        } else if (millis < 2 * YEAR) {
            return pair(millis / DAY, "days", millis % DAY / HOUR, "h");
        }
        return count(millis / YEAR) + " years";
    }

    /** Formats a duration that may be far below a second, such as {@code 35 µs} or {@code 2.4 s}. */
    public static String preciseTime(double millis) {
        if (millis >= 10_000) {
            return time((long) millis);
        } else if (millis >= 999.5) {
            return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
        } else if (millis >= 0.9995 || millis == 0) {
            return String.format(Locale.ROOT, millis < 9.95 && millis > 0 ? "%.1f ms" : "%.0f ms", millis);
        }
        return String.format(Locale.ROOT, "%.0f µs", Math.max(1, millis * 1e3));
    }

    /** Lists the first few distinct names of a non-empty list, such as {@code elm, oak, fir and 3 more}. */
    public static String names(List<String> all) {
        List<String> names = all.stream().distinct().toList();
        int listed = Math.min(MAX_NAMES, names.size() - 1);
        String last = names.size() == listed + 1 ? names.get(listed) : count(names.size() - listed) + " more";
        return listed == 0 ? last : String.join(", ", names.subList(0, listed)) + " and " + last;
    }

    private static String pair(long large, String unit, long small, String smallUnit) {
        return large + " " + unit + (small == 0 || large >= 10 ? "" : " " + small + " " + smallUnit);
    }
}
