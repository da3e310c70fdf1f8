package org.gridspace.admin.wait;

import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;

/** Checks whether a possibly truncated field value satisfies a template condition. */
final class ConditionMatcher {
    private ConditionMatcher() {}

    static boolean isMet(Answer.Demand demand, FieldPreview cell) {
        byte[] actual = cell.shown();
        byte[] wanted = demand.value().shown();
        if (actual == null || wanted == null) {
            return false;
        }
        boolean isSameLength =
                cell.length() == demand.value().length(); // the compared bytes may be only a prefix of the value
        return demand.comparison().isMet(actual, 0, actual.length, wanted)
                && (demand.comparison() != Filter.Comparison.IS || isSameLength);
    }
}
