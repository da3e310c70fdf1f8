package org.gridspace.viewer.diagnosis;

import java.util.List;
import java.util.function.LongFunction;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Row;

/**
 * Determines why a request waits although matching entries exist. Either a transaction or client holds the entries, or
 * they are available and the request can be served.
 */
final class HeldEntryAnalyzer {
    private HeldEntryAnalyzer() {}

    /**
     * Returns the cause.
     *
     * @param found an analysis that contains at least one matching entry
     */
    static WaitCause of(SearchFindings found, String name, LongFunction<String> clients, long now) {
        Answer.Explanation explanation = found.found();
        Answer.Wait asked = explanation.asked();
        Row first = explanation.fitting().get(0);
        if (isFree(found, first)) {
            return found.isWait()
                    ? new WaitCause(
                            WaitDiagnosis.WARN,
                            new HeldEntryClaim.ClientDisconnected(first.entry(), clients.apply(asked.client())))
                    : new WaitCause(
                            WaitDiagnosis.OK,
                            new HeldEntryClaim.Served(found.counted().all() ? explanation.fits() : 0, first.entry()));
        }
        Row.Hold hold = first.hold();
        boolean isOwn = asked.transaction() != 0 && hold.transaction() == asked.transaction();
        String who = hold.client() == 0 ? "" : clients.apply(hold.client());
        var kept = new HeldEntryClaim.Held(which(found), name, first.entry(), hold.keeping(), who, isOwn);
        long left = hold.untilMillis() == Long.MAX_VALUE ? -1 : Math.max(0, hold.untilMillis() - now);
        return isOwn
                ? new WaitCause(WaitDiagnosis.OK, kept)
                : new WaitCause(
                        hold.keeping() == Row.Keeping.TOKEN ? WaitDiagnosis.BAD : WaitDiagnosis.WARN,
                        kept,
                        new HeldEntryClaim.Until(first.entry(), hold.keeping(), left));
    }

    /** Returns whether a matching entry is available. Available entries are listed first. */
    private static boolean isFree(SearchFindings found, Row first) {
        return first.hold().keeping() == Row.Keeping.FREE
                || found.found().proof().free() > 0;
    }

    private static HeldEntryClaim.Quantifier which(SearchFindings found) {
        Answer.Explanation explanation = found.found();
        List<Row.Hold> holds =
                explanation.fitting().stream().map(Row::hold).distinct().toList();
        boolean areAll = found.matching().all()
                && explanation.fits() == explanation.fitting().size();
        return areAll && explanation.fits() == 1
                ? HeldEntryClaim.Quantifier.ONLY
                : areAll && holds.size() == 1 ? HeldEntryClaim.Quantifier.EVERY : HeldEntryClaim.Quantifier.ONE;
    }
}
