package org.gridspace.admin.queue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.DurationParser;
import org.gridspace.insight.Answer;
import org.gridspace.wire.ClaimRequest.Throttle;

/** A limit on the claims of a class per time, as people write it. Without a limit, both numbers are 0. Immutable. */
public record ClaimLimit(int claims, long periodMillis) {
    /** The absence of a limit. */
    public static final ClaimLimit NONE = new ClaimLimit(0, 0);

    private static final Pattern RATE = Pattern.compile("(\\d{1,9}) */ *(.+)");
    private static final String[] UNITS = {"d", "h", "m", "s", "ms"};
    private static final long[] UNIT_MILLIS = {86_400_000, 3_600_000, 60_000, 1_000, 1};

    /**
     * Parses a text such as {@code 5/s}, {@code 100/1m} or {@code none}.
     *
     * @throws IllegalArgumentException if it is no rate, or out of range
     */
    public static ClaimLimit parse(String rate) {
        if (rate.strip().equalsIgnoreCase("none")) {
            return NONE;
        }
        Matcher parts = RATE.matcher(rate.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + rate + "' is no rate; write it as 5/s, 100/1m or none");
        }
        int claims = Integer.parseInt(parts.group(1));
        String period = (parts.group(2).matches("[a-zA-Z]+") ? "1" : "") + parts.group(2);
        long periodMillis = DurationParser.parse(period).toMillis();
        if (claims == 0 || !Throttle.isValid(claims, periodMillis)) {
            throw new IllegalArgumentException("a limit must allow 1 to " + Throttle.MAX_CLAIMS
                    + " claims in a period of 1ms to 366d; `queues pause` allows none");
        }
        return new ClaimLimit(claims, periodMillis);
    }

    /** Returns the limit of a setting. */
    public static ClaimLimit of(Answer.Throttle setting) {
        return new ClaimLimit(setting.claims(), setting.periodMillis());
    }

    /** Returns the period in its largest whole unit, such as {@code 90s}. */
    public String period() {
        int unit = 0;
        while (periodMillis % UNIT_MILLIS[unit] != 0) {
            unit++;
        }
        return periodMillis / UNIT_MILLIS[unit] + UNITS[unit];
    }

    /** Returns a text that {@link #parse} accepts. */
    @Override
    public String toString() {
        return claims == 0 ? "none" : claims + "/" + period().replaceFirst("^1(?=\\D)", "");
    }
}
