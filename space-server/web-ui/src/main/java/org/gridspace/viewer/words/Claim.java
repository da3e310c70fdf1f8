package org.gridspace.viewer.words;

import java.util.List;
import java.util.stream.Collectors;

/** What a sentence claims of a space, beside its words: so that it can be compared with what is in there. Immutable. */
sealed interface Claim permits MatchClaim, KeepingClaim, ClassClaim, WaitClaim, Claim.Advice {
    /** The sentence. */
    String words();

    /** Several sentences, one after the other. */
    static String words(List<Claim> claims) {
        return claims.stream().map(Claim::words).collect(Collectors.joining(" "));
    }

    /** What may help; claims nothing. */
    record Advice(String words) implements Claim {}

    /**
     * Of which entries something holds.
     *
     * @param all of all that are there
     * @param looked else of those that were looked at: how many these are
     */
    record Extent(boolean all, long looked) {
        /** {@code No Order}, or {@code No Order of the 20,000 looked at}. */
        String none(String name) {
            return "No " + name + (all ? "" : " of the " + Amounts.count(looked) + " looked at");
        }

        /** {@code 383}, or {@code Of the 20,000 looked at 383}. */
        String begin(String sentence) {
            return all ? sentence : "Of the " + Amounts.count(looked) + " looked at " + sentence;
        }
    }
}
