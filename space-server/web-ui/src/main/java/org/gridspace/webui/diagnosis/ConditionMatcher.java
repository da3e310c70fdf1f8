package org.gridspace.webui.diagnosis;

import org.gridspace.insight.Answer;
import org.gridspace.insight.Cell;
import org.gridspace.insight.Filter;

/** Checks whether a possibly truncated field value satisfies a template condition. */
final class ConditionMatcher {
    private ConditionMatcher() {}

    static boolean isMet(Answer.Demand demand, Cell cell) {
        byte[] its = cell.shown();
        byte[] wanted = demand.value().shown();
        if (its == null || wanted == null) {
            return false;
        }
        boolean isSameLength =
                cell.length() == demand.value().length(); // the compared bytes may be only a prefix of the value
        return demand.comparison().isMet(its, 0, its.length, wanted)
                && (demand.comparison() != Filter.Comparison.IS || isSameLength);
    }
}
