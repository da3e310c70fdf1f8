package org.gridspace.cli.outcome;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the word that the user probably meant after a typo. */
public final class SpellingSuggester {
    /** Maximum number of inserted, deleted, replaced or transposed letters. */
    private static final int MAX_EDIT_DISTANCE = 2;

    private SpellingSuggester() {}

    /**
     * Returns the word in {@code words} that is closest to {@code typed}, provided that the edit distance is at most
     * two and less than the word's length.
     */
    public static Optional<String> nearest(String typed, Collection<String> words) {
        String wanted = typed.toLowerCase(Locale.ROOT);
        return words.stream()
                .filter(word -> editDistance(wanted, word) <= Math.min(MAX_EDIT_DISTANCE, word.length() - 1))
                .min(Comparator.comparingInt((String word) -> editDistance(wanted, word))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Returns the optimal string alignment distance between two strings. */
    private static int editDistance(String a, String b) {
        int[][] distance = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                distance[i][j] = i == 0 || j == 0 ? i + j : step(distance, a, b, i, j);
            }
        }
        return distance[a.length()][b.length()];
    }

    private static int step(int[][] distance, String a, String b, int i, int j) {
        boolean same = a.charAt(i - 1) == b.charAt(j - 1);
        int least =
                Math.min(distance[i - 1][j - 1] + (same ? 0 : 1), 1 + Math.min(distance[i - 1][j], distance[i][j - 1]));
        boolean exchanged = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return exchanged ? Math.min(least, distance[i - 2][j - 2] + 1) : least;
    }
}
