package org.gridspace.server.engine.insight;

import org.gridspace.common.EditDistance;

/**
 * Detects likely typos: two strings are similar if they differ only in case, surrounding whitespace, or one or two
 * letters. The engine does not know the types of field values, so it treats a value as text if it ends with a 0 byte
 * and has no control characters.
 */
final class TextSimilarity {
    private static final int MAX_BYTES = 64;
    private static final int MAX_EDITS = 2;

    private TextSimilarity() {}

    static boolean areSimilar(byte[] one, byte[] other) {
        if (!isText(one) || !isText(other) || one[0] != other[0]) {
            return false;
        }
        String mine = normalize(one);
        String theirs = normalize(other);
        int maxEdits = Math.min(mine.length(), theirs.length()) > 4
                ? MAX_EDITS
                : 1; // two edits make a short word a different one
        return haveSameDigits(mine, theirs)
                && Math.abs(mine.length() - theirs.length()) <= maxEdits
                && EditDistance.of(mine, theirs, maxEdits) <= maxEdits;
    }

    private static boolean isText(byte[] value) {
        if (value.length < 2 || value.length > MAX_BYTES || value[value.length - 1] != 0) {
            return false;
        }
        for (int i = 1; i < value.length - 1; i++) {
            if (value[i] >= 0 && value[i] < ' ' && !isBlank(value[i])) {
                return false;
            }
        }
        return true;
    }

    /** Trims whitespace and converts ASCII letters to lower case. The first byte, which is the type tag, is skipped. */
    private static String normalize(byte[] value) {
        int end = value.length;
        int start = 1;
        while (end > start && isBlank(value[end - 1])) {
            end--;
        }
        while (start < end && isBlank(value[start])) {
            start++;
        }
        var text = new StringBuilder(end - start);
        for (int i = start; i < end; i++) {
            byte b = value[i];
            text.append((char) (b >= 'A' && b <= 'Z' ? b + 'a' - 'A' : b & 0xff));
        }
        return text.toString();
    }

    /** Returns whether both strings contain the same digits. Numbers are significant: 12 is not a typo for 13. */
    private static boolean haveSameDigits(String one, String other) {
        int i = 0;
        int j = 0;
        while (true) {
            while (i < one.length() && !isDigit(one.charAt(i))) {
                i++;
            }
            while (j < other.length() && !isDigit(other.charAt(j))) {
                j++;
            }
            if (i == one.length() || j == other.length()) {
                return i == one.length() && j == other.length();
            } else if (one.charAt(i++) != other.charAt(j++)) {
                return false;
            }
        }
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t' || b == '\n' || b == '\r' || b == 0; // text ends with 0
    }
}
