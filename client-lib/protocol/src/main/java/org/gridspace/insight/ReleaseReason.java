package org.gridspace.insight;

import org.jspecify.annotations.Nullable;

/**
 * The reason why an entry was last released. A space stores both parts as one text, whose form must not change.
 *
 * @param failure the reason for the last failed attempt
 * @param postponement the reason for a later postponement, or null if there was none
 */
public record ReleaseReason(String failure, @Nullable String postponement) {
    static final String SEPARATOR = "; then postponed: ";

    /** Parses a stored text. Its first part is never empty. */
    public static ReleaseReason parse(String text) {
        int end = text.indexOf(SEPARATOR, 1);
        return end < 0
                ? new ReleaseReason(text, null)
                : new ReleaseReason(text.substring(0, end), text.substring(end + SEPARATOR.length()));
    }

    /** Returns the text to store. Shortens both parts to fit, and gives the postponement at most half of the length. */
    public String text(int maxChars) {
        String later = postponement == null ? "" : start(SEPARATOR + postponement, maxChars / 2);
        return start(failure, maxChars - later.length()) + later;
    }

    private static String start(String text, int maxChars) {
        return text.substring(0, Math.min(text.length(), maxChars));
    }
}
