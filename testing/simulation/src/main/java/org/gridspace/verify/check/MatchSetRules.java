package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Checks each match set (the result of a query), across all of its pages. An entry may appear only once, and only if it
 * was visible at some time between the first request and the last reply. It must appear if it was visible the whole
 * time. See {@code JavaSpace05.contents}.
 */
final class MatchSetRules {
    private final History history;
    private final EntryVisibilityHistory changes;
    private final FinalityAnalysis finality;
    private final List<Violation> violations = new ArrayList<>();

    MatchSetRules(History history, EntryVisibilityHistory changes, FinalityAnalysis finality) {
        this.history = history;
        this.changes = changes;
        this.finality = finality;
    }

    List<Violation> violations() {
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof RecordedRequest.Contents contents
                    && operation.result().isSuccess()) {
                List<Long> found = operation.result() instanceof OperationResult.Found some ? some.ids() : List.of();
                checkFound(operation, contents, found);
                if (history.dataLosses().isEmpty() && found.size() < contents.most()) {
                    checkComplete(operation, contents, found);
                }
            }
        }
        return violations;
    }

    private void checkFound(Operation reader, RecordedRequest.Contents contents, List<Long> found) {
        Set<Long> seen = new HashSet<>();
        for (long id : found) {
            if (!seen.add(id)) {
                add(reader, "contains entry #" + id + " twice");
            } else if (!mayHaveSeen(reader, contents, id)) {
                add(reader, "contains entry #" + id + ", which was not visible at that time");
            }
        }
    }

    private boolean mayHaveSeen(Operation reader, RecordedRequest.Contents contents, long id) {
        if (changes.isWrittenIn(id, contents.transaction())) { // A transaction sees its own writes before it commits.
            return true;
        }
        EntryVisibilityHistory.Change appearance = changes.appearance(id);
        return appearance != null
                && contents.keys().contains(appearance.item().key())
                && appearance.from() < reader.responded().order()
                && changes.takers(appearance.item()).stream()
                        .noneMatch(taker -> finality.isFinal(taker)
                                && finality.takenBy(taker).order()
                                        < reader.invoked().order());
    }

    /**
     * Checks that the match set contains every matching entry that was already visible and cannot have been taken, even
     * temporarily.
     */
    private void checkComplete(Operation reader, RecordedRequest.Contents contents, List<Long> found) {
        for (EntryVisibilityHistory.Change change : changes.certain()) {
            RecordedEntry item = change.item();
            if (!change.isReturn()
                    && !item.canExpire()
                    && contents.keys().contains(item.key())
                    && change.to() < reader.invoked().order()
                    && !found.contains(item.id())
                    && changes.takers(item).stream()
                            .noneMatch(taker ->
                                    taker.invoked().order() < reader.responded().order())) {
                add(reader, "omits entry #" + item.id() + ", which was visible the whole time");
                return;
            }
        }
    }

    private void add(Operation reader, String explanation) {
        violations.add(new Violation(
                Violation.Kind.CONSERVATION,
                "the match set of client " + reader.client() + " at "
                        + reader.invoked().millis() + " ms " + explanation,
                List.of(reader.number())));
    }
}
