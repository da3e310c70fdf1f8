package org.gridspace.worker.idle;

import java.time.LocalTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A stretch of each day, which may pass midnight; all of it if it ends where it begins. Immutable. */
public record Hours(LocalTime from, LocalTime until) {
    /** The whole day. */
    public static final Hours ALL = new Hours(LocalTime.MIDNIGHT, LocalTime.MIDNIGHT);

    private static final String TIME = "(\\d|[01]\\d|2[0-4])(?::([0-5]\\d))?";
    private static final Pattern FORM = Pattern.compile(TIME + " *- *" + TIME);

    /**
     * Reads {@code 19:30-7}.
     *
     * @throws IllegalArgumentException if it isn't like that
     */
    public static Hours parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("hours are such as 19:30-07:00 or 22-6, not '" + text + "'");
        }
        var hours = new Hours(time(parts, 1), time(parts, 3));
        if (hours.from.equals(hours.until) && !hours.equals(ALL)) {
            throw new IllegalArgumentException("'" + text + "' could be always or never; the whole day is 0-24");
        }
        return hours;
    }

    private static LocalTime time(Matcher parts, int group) {
        String minutes = parts.group(group + 1);
        return LocalTime.of(Integer.parseInt(parts.group(group)) % 24, minutes == null ? 0 : Integer.parseInt(minutes));
    }

    boolean include(LocalTime time) {
        boolean hasBegun = !time.isBefore(from);
        return from.isBefore(until) ? hasBegun && time.isBefore(until) : hasBegun || time.isBefore(until);
    }

    @Override
    public String toString() {
        return from + "-" + until;
    }
}
