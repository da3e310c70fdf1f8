package org.gridspace.cli.command;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.DurationParser;

/** The settings that commands share for the processes that they start. Stateless. */
public final class ChildProcesses {
    /** Set by the launcher if it has replaced {@code LC_ALL}. */
    private static final String LOCALE = "gridspace.each.locale";

    private static final Pattern FRACTION = Pattern.compile("(\\d*\\.\\d+)([a-z]*)");
    private static final int FRACTION_DIGITS = 6; // a nanosecond, in milliseconds

    private ChildProcesses() {}

    /** Parses an option that is a duration or a number of seconds. Also accepts GNU parallel's {@code .5}. */
    public static long millis(String option, String time) {
        Matcher fraction = FRACTION.matcher(time);
        String usual = fraction.matches()
                ? new BigDecimal(fraction.group(1))
                                .setScale(FRACTION_DIGITS, RoundingMode.UP)
                                .toPlainString()
                        + (fraction.group(2).isEmpty() ? "s" : fraction.group(2))
                : time;
        Duration duration = UsageErrors.checking(option, text -> DurationParser.parse(text, ChronoUnit.SECONDS))
                .apply(usual);
        return Math.max(duration.toMillis(), duration.isZero() ? 0 : 1);
    }

    /** Returns the changes to the environment that restore the user's locale. An empty value removes a variable. */
    public static Map<String, String> originalLocale() {
        String locale = System.getProperty(LOCALE);
        return locale == null ? Map.of() : Map.of("LC_ALL", locale);
    }
}
