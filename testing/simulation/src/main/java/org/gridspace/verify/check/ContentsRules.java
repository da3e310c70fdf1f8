package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Item;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;

/**
 * What must hold of each match set, however many pages it has: an entry comes once, if it could be seen at some moment between the first question and the
 * last answer; and it comes if it was there all the time. JavaSpace05, {@code contents}.
 */
final class ContentsRules {
    private final History history;
    private final Changes changes;
    private final Settling settling;
    private final List<Violation> violations = new ArrayList<>();

    ContentsRules(History history, Changes changes, Settling settling) {
        this.history = history;
        this.changes = changes;
        this.settling = settling;
    }

    List<Violation> violations() {
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof Action.Contents contents
                    && operation.result().isAnswer()) {
                List<Long> found = operation.result() instanceof Result.Found some ? some.ids() : List.of();
                checkFound(operation, contents, found);
                if (history.crashes().isEmpty() && found.size() < contents.most()) {
                    checkComplete(operation, contents, found);
                }
            }
        }
        return violations;
    }

    private void checkFound(Operation reader, Action.Contents contents, List<Long> found) {
        Set<Long> seen = new HashSet<>();
        for (long id : found) {
            if (!seen.add(id)) {
                add(reader, "has entry #" + id + " twice");
            } else if (!mayHaveSeen(reader, contents, id)) {
                add(reader, "has entry #" + id + ", which nobody could see then");
            }
        }
    }

    private boolean mayHaveSeen(Operation reader, Action.Contents contents, long id) {
        if (changes.isWrittenIn(id, contents.transaction())) { // seen by itself before its commit
            return true;
        }
        Changes.Change appearance = changes.appearance(id);
        return appearance != null
                && contents.keys().contains(appearance.item().key())
                && appearance.from() < reader.responded().order()
                && changes.takers(appearance.item()).stream()
                        .noneMatch(taker -> settling.isFinal(taker)
                                && settling.takenBy(taker).order()
                                        < reader.invoked().order());
    }

    /** What nobody may have taken, even for a moment, was there all the time. */
    private void checkComplete(Operation reader, Action.Contents contents, List<Long> found) {
        for (Changes.Change change : changes.certain()) {
            Item item = change.item();
            if (!change.isReturn()
                    && !item.isMortal()
                    && contents.keys().contains(item.key())
                    && change.to() < reader.invoked().order()
                    && !found.contains(item.id())
                    && changes.takers(item).stream()
                            .noneMatch(taker ->
                                    taker.invoked().order() < reader.responded().order())) {
                add(reader, "leaves out entry #" + item.id() + ", which was there all the time");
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
