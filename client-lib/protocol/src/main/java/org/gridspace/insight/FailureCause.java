package org.gridspace.insight;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.StackTraces;

/** Reduces the reason for a failure to the part that failures of different entries have in common. Stateless. */
public final class FailureCause {
    /** The start of each text that a consumer or the space appends to a reason. */
    private static final Pattern SUFFIX =
            Pattern.compile(" \\(on machine | \\(earlier lines: |; before that: |" + ReleaseReason.SEPARATOR);

    /** A class name at the start of a summary or of its cause. A wrapper without a message of its own has it after a colon. */
    private static final Pattern EXCEPTION = Pattern.compile(
            "(?:^|, caused by |: (?=\\w++\\.[\\w$.]++(?<=Exception|Error)))([\\w$.]++)(?=: |, at |, caused by |$)");

    private static final Pattern FRAME = Pattern.compile("[^ :]++:-?\\d++(?:, from |$)");

    /** Quoted text, and words with a digit other than an exit code or a status. */
    private static final Pattern VALUE = Pattern.compile(
            "\"[^\"]{0,100}+\"|“[^”]{0,100}+”|(?<!\\w)'[^']{0,100}+'|(?<![\\w-]|code |status |HTTP )[a-zA-Z_-]*+\\d[\\w-]*+");

    private static final int MAX_TEXT = 200;

    private FailureCause() {}

    /**
     * Returns the cause. For a {@linkplain StackTraces#summary(Throwable, Class) summary of an exception}, that is the class of
     * its root cause and its place. For any other reason, it is the start of the text without its values.
     */
    public static String of(String reason) {
        Matcher suffix = SUFFIX.matcher(reason);
        String text = suffix.find() && suffix.start() > 0 ? reason.substring(0, suffix.start()) : reason;
        int at = text.lastIndexOf(", at ");
        String place = at < 0 ? "" : text.substring(at + ", at ".length());
        String exception = "";
        for (Matcher each = EXCEPTION.matcher(FRAME.matcher(place).lookingAt() ? text : ""); each.find(); ) {
            exception = each.group(1);
        }
        return exception.isEmpty()
                ? VALUE.matcher(text.substring(0, Math.min(text.length(), MAX_TEXT)))
                        .replaceAll("…")
                : exception + " at " + place;
    }
}
