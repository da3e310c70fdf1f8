package org.gridspace.console.each;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of {@code -j}, which may be relative to the number of cores or slots. Immutable. */
public record JobLimit(int number, boolean isOffset, boolean isPercent) {
    /** The limit for {@code -j0}. */
    public static final int MAX = 1_000;

    private static final Pattern JOBS = Pattern.compile("([-+]?)(\\d{1,6})(%?)");

    /** Parses the value of the option. */
    public static JobLimit parse(String text) {
        Matcher given = JOBS.matcher(text);
        if (!given.matches()) {
            throw new IllegalArgumentException("-j requires a number such as 4, +1, -1 or 50%, not '" + text + "'");
        }
        return new JobLimit(
                Integer.parseInt(given.group(1) + given.group(2)),
                !given.group(1).isEmpty(),
                !given.group(3).isEmpty());
    }

    /** Returns whether the limit depends on the number of slots. */
    public boolean isRelative() {
        return isOffset || isPercent;
    }

    /** Returns whether the limit allows a command in every slot, however many there are. */
    public boolean fillsAllSlots() {
        return isPercent ? number >= 100 : isOffset && number >= 0;
    }

    /** Returns the number of commands that may run at once, which is at least 1. */
    public int of(int slots) {
        return Math.max(1, isPercent ? slots * number / 100 : isOffset ? slots + number : number == 0 ? MAX : number);
    }
}
