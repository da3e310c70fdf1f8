package org.gridspace.admin.wait;

import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;

/**
 * Wraps the result of the space's search for entries that match a template. For each finding, it determines whether the
 * finding holds for all entries or only for those that were checked. Immutable.
 *
 * @param found the analysis
 * @param versions whether there are entries of other versions of the class; these cannot match and were not checked,
 *     because they lack a field of the conditions or declare it with another type
 */
record SearchFindings(Answer.Explanation found, boolean versions) {
    List<Answer.Demand> demands() {
        return found.asked().wanted().get(0).demands();
    }

    /** Returns whether the analysis is for an actual blocked request rather than a hypothetical one. */
    boolean isWait() {
        return found.asked().number() != 0;
    }

    /** Returns whether all entries were checked. */
    boolean isWhole() {
        return found.proof().whole();
    }

    /** Returns the entries for which it is certain that none matches. */
    DiagnosisClaim.Extent matching() {
        return extent(found.proof().settled());
    }

    /**
     * Returns the entries for which it is certain that none satisfies a particular condition. With a single condition,
     * this equals {@link #matching}.
     */
    DiagnosisClaim.Extent having() {
        return demands().size() == 1 ? matching() : all();
    }

    /** Returns the entries that a statement about every entry covers. */
    DiagnosisClaim.Extent all() {
        return extent(isWhole() && !versions);
    }

    /**
     * Returns the entries that counts refer to. If entries were removed during the analysis, counts refer only to those
     * that were checked.
     */
    DiagnosisClaim.Extent counted() {
        return extent(isWhole() && !versions && found.looked() == found.there());
    }

    private DiagnosisClaim.Extent extent(boolean all) {
        return new DiagnosisClaim.Extent(all, found.looked());
    }

    /** Returns whether the analysis has statistics on the values of the fields with conditions. */
    boolean knowsOccurrences() {
        return !found.proof().occurrences().isEmpty();
    }

    /** Returns how many entries satisfy a condition, or -1 if unknown. */
    long met(int demand) {
        if (knowsOccurrences()) {
            return found.proof().occurrences().get(demand).met();
        }
        return demands().size() == 1 ? found.looked() - found.findings().get(0).missedAlone() : -1;
    }

    /** Returns how many entries fail only the given condition. */
    long missedAlone(int demand) {
        return found.findings().get(demand).missedAlone();
    }

    /** Returns whether one of the closest entries fails a condition. */
    boolean misses(int nearest, int demand, FieldPreview has) {
        List<Long> missed = found.proof().missed();
        return nearest < missed.size()
                ? (missed.get(nearest) >> demand & 1) != 0
                : !ConditionMatcher.isMet(demands().get(demand), has);
    }
}
