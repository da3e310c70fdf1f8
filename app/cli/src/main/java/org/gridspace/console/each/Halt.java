package org.gridspace.console.each;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule of {@code --halt}. Immutable.
 *
 * @param isNow whether running commands are killed
 * @param counted {@code fail}, {@code success} or {@code done}; empty if the rule never applies
 */
public record Halt(boolean isNow, String counted, int amount, boolean isPercent) {
    private static final Pattern RULE = Pattern.compile("(now|soon),(fail|success|done)=([1-9]\\d{0,8})(%?)");

    /** Parses the value of the option. */
    public static Halt parse(String text) {
        if (text.equals("never") || text.equals("0")) {
            return new Halt(false, "", 0, false);
        }
        Matcher rule = RULE.matcher(text.equals("1") ? "soon,fail=1" : text.equals("2") ? "now,fail=1" : text);
        if (!rule.matches()) {
            throw new IllegalArgumentException(
                    "--halt requires never, or a rule such as now,fail=1 or soon,fail=10%, not '" + text + "'");
        }
        return new Halt(
                rule.group(1).equals("now"),
                rule.group(2),
                Integer.parseInt(rule.group(3)),
                !rule.group(4).isEmpty());
    }

    /** Returns whether the rule stops new commands and lets the running ones end. */
    public boolean isSoon() {
        return !isNow && !counted.isEmpty();
    }

    boolean counts(boolean hasFailed) {
        return counted.equals("done") || counted.equals(hasFailed ? "fail" : "success");
    }

    /** @param count the number of commands that have {@linkplain #counts counted} */
    boolean isReached(long count, long total) {
        return isPercent ? 100 * count >= amount * total : count >= amount;
    }

    /** Returns the exit code once the rule has been reached by a command with the given one. */
    int exitCode(int last, long failed, long total) {
        if (counted.equals("success")) {
            return 0;
        }
        return isPercent
                ? (int) ((100 * failed + total - 1) / total)
                : amount == 1 ? last & 0xff : EachRun.exitCode(failed);
    }
}
