package org.gridspace.viewer.words;

import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Cell;

/**
 * An explanation, and of what it is certain. Immutable.
 *
 * @param found the explanation
 * @param versions whether there are entries of other versions of the class, which can't be had and weren't looked at: they lack a field of which something is demanded, or have it with another type
 */
record Findings(Answer.Explanation found, boolean versions) {
    List<Answer.Demand> demands() {
        return found.asked().wanted().get(0).demands();
    }

    /** Whether somebody waits, and doesn't only ask. */
    boolean isWait() {
        return found.asked().number() != 0;
    }

    /** Whether every entry that is there was looked at. */
    boolean isWhole() {
        return found.proof().whole();
    }

    /** Of which entries it holds that none matches. */
    Claim.Extent matching() {
        return extent(found.proof().settled());
    }

    /** Of which entries it holds that none has what one of the demands wants: of a single demand that is the same. */
    Claim.Extent having() {
        return demands().size() == 1 ? matching() : all();
    }

    /** Of which entries it holds that all are as they were found. */
    Claim.Extent all() {
        return extent(isWhole() && !versions);
    }

    /** Of which entries counts are: if some have gone meanwhile they are of those that were looked at. */
    Claim.Extent counted() {
        return extent(isWhole() && !versions && found.looked() == found.there());
    }

    private Claim.Extent extent(boolean all) {
        return new Claim.Extent(all, found.looked());
    }

    /** Whether it's known what entries have where something is demanded. */
    boolean knowsOccurrences() {
        return !found.proof().occurrences().isEmpty();
    }

    /** How many entries meet a demand; -1 if that isn't known. */
    long met(int demand) {
        if (knowsOccurrences()) {
            return found.proof().occurrences().get(demand).met();
        }
        return demands().size() == 1 ? found.looked() - found.findings().get(0).missedAlone() : -1;
    }

    /** How many entries would match but for that demand. */
    long missedAlone(int demand) {
        return found.findings().get(demand).missedAlone();
    }

    /** Whether one of the nearest misses a demand. */
    boolean misses(int nearest, int demand, Cell has) {
        List<Long> missed = found.proof().missed();
        return nearest < missed.size()
                ? (missed.get(nearest) >> demand & 1) != 0
                : !Comparing.isMet(demands().get(demand), has);
    }
}
