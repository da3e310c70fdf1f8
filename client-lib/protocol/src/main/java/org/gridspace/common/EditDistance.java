package org.gridspace.common;

/** Measures how far a typo is from a word. Stateless. */
public final class EditDistance {
    private EditDistance() {}

    /**
     * Returns the edit distance, counting insertions, deletions, substitutions and transpositions of adjacent letters.
     * If the distance exceeds {@code maxEdits}, returns some value greater than {@code maxEdits}.
     */
    public static int of(String one, String other, int maxEdits) {
        int[] before = new int[other.length() + 1];
        int[] last = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int[] row = new int[other.length() + 1];
            row[0] = i;
            int least = i;
            for (int j = 1; j <= other.length(); j++) {
                int change = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
                row[j] = Math.min(Math.min(row[j - 1], last[j]) + 1, last[j - 1] + change);
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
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
        return last[other.length()];
    }
}
