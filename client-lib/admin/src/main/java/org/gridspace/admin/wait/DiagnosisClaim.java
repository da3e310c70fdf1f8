package org.gridspace.admin.wait;

import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.common.QuantityFormat;

/**
 * One sentence of the explanation of why a request is blocked. It also holds the facts that the sentence states, so
 * that tests can verify those facts against the contents of the space. Immutable.
 */
sealed interface DiagnosisClaim
        permits TemplateMatchClaim, HeldEntryClaim, EntryClassClaim, WaitClaim, DiagnosisClaim.Advice {
    /** Returns the sentence. */
    String text();

    /** Joins the sentences of several claims. */
    static String text(List<DiagnosisClaim> claims) {
        return claims.stream().map(DiagnosisClaim::text).collect(Collectors.joining(" "));
    }

    /** A hint for the user that states no verifiable fact. */
    record Advice(String text) implements DiagnosisClaim {}

    /**
     * The set of entries that a claim covers.
     *
     * @param all whether the claim covers all entries
     * @param looked the number of entries that were checked, if not all
     */
    record Extent(boolean all, long looked) {
        /** Returns a subject such as {@code No Order} or {@code No Order among the 20,000 checked}. */
        String none(String name) {
            return "No " + name + (all ? "" : " among the " + QuantityFormat.count(looked) + " checked");
        }

        /**
         * Prefixes a sentence with the scope if not all entries were checked, as in {@code Of the 20,000 checked, 383}.
         */
        String begin(String sentence) {
            return all ? sentence : "Of the " + QuantityFormat.count(looked) + " checked, " + sentence;
        }
    }
}
