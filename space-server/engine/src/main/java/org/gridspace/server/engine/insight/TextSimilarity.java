package org.gridspace.server.engine.insight;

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
        byte[] mine = normalize(one);
        byte[] theirs = normalize(other);
        int maxEdits =
                Math.min(mine.length, theirs.length) > 4 ? MAX_EDITS : 1; // two edits make a short word a different one
        return haveSameDigits(mine, theirs)
                && Math.abs(mine.length - theirs.length) <= maxEdits
                && distance(mine, theirs, maxEdits) <= maxEdits;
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
    private static byte[] normalize(byte[] value) {
        int end = value.length;
        int start = 1;
        while (end > start && isBlank(value[end - 1])) {
            end--;
        }
        while (start < end && isBlank(value[start])) {
            start++;
        }
        byte[] normalize = new byte[end - start];
        for (int i = 0; i < normalize.length; i++) {
            byte b = value[start + i];
            normalize[i] = b >= 'A' && b <= 'Z' ? (byte) (b + 'a' - 'A') : b;
        }
        return normalize;
    }

    /** Returns whether both strings contain the same digits. Numbers are significant: 12 is not a typo for 13. */
    private static boolean haveSameDigits(byte[] one, byte[] other) {
        int i = 0;
        int j = 0;
        while (true) {
            while (i < one.length && !isDigit(one[i])) {
                i++;
            }
            while (j < other.length && !isDigit(other[j])) {
                j++;
            }
            if (i == one.length || j == other.length) {
                return i == one.length && j == other.length;
            } else if (one[i++] != other[j++]) {
                return false;
            }
        }
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t' || b == '\n' || b == '\r' || b == 0; // text ends with 0
    }

    /**
     * Returns the edit distance, counting insertions, deletions, substitutions and transpositions of adjacent letters.
     * If the distance exceeds {@code maxEdits}, returns some value greater than {@code maxEdits}.
     */
    private static int distance(byte[] one, byte[] other, int maxEdits) {
        int[] before = new int[other.length + 1];
        int[] last = new int[other.length + 1];
        for (int j = 0; j <= other.length; j++) {
            last[j] = j;
        }
        for (int i = 1; i <= one.length; i++) {
            int[] row = new int[other.length + 1];
            row[0] = i;
            int least = i;
            for (int j = 1; j <= other.length; j++) {
                int change = one[i - 1] == other[j - 1] ? 0 : 1;
                row[j] = Math.min(Math.min(row[j - 1], last[j]) + 1, last[j - 1] + change);
                if (i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1]) {
                    row[j] = Math.min(row[j], before[j - 2] + 1);
                }
                least = Math.min(least, row[j]);
            }
            if (least > maxEdits) {
                return least;
            }
            before = last;
            last = row;
        }
        return last[other.length];
    }
}
