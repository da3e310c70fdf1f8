package org.gridspace.cli.outcome;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.gridspace.common.EditDistance;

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
                .filter(word -> EditDistance.of(wanted, word, MAX_EDIT_DISTANCE)
                        <= Math.min(MAX_EDIT_DISTANCE, word.length() - 1))
                .min(Comparator.comparingInt((String word) -> EditDistance.of(wanted, word, MAX_EDIT_DISTANCE))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
