package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Scans the space incrementally to fill one page of an entry listing with the entries that match an inspection client's
 * filter.
 */
final class EntryPageScan implements InspectionTask {
    private final EntryStore store;
    private final EntryRowFactory rowFactory;
    private final PredicateEvaluator evaluator;
    private final EntryScanner scanner;
    private final List<Filter.Test> tests;
    private final int count;
    private final List<Row> found = new ArrayList<>();
    private long reached;
    private boolean end;

    EntryPageScan(Question.Browse question, SpaceState state, EntryRowFactory rowFactory) {
        this.store = state.store();
        this.rowFactory = rowFactory;
        QueryPredicates query =
                QueryPredicates.of(question.filter(), state.types().nodes());
        this.evaluator = query.evaluator();
        this.tests = question.filter().tests();
        this.count = Math.max(1, Math.min(Question.MOST_LINES, question.count()));
        List<TypeNode> types =
                state.types().nodes().stream().filter(query::canMatchType).toList();
        boolean newest = question.newestFirst();
        long beyond = newest && question.beyond() == 0 ? store.lastId() + 1 : question.beyond();
        this.reached = beyond;
        this.scanner = EntryScanner.through(store, types, store.sets(), beyond, newest);
    }

    @Override
    public @Nullable Answer advance(int entries) {
        for (int i = 0; i < entries && found.size() < count && !end; i++) {
            long id = scanner.next();
            if (id < 0) {
                end = true;
            } else {
                reached = id;
                if (evaluator.accepts(store, id) && !rowFactory.hides(id, tests)) {
                    found.add(rowFactory.of(id, EntryRowFactory.LIST_FIELD_BYTES));
                }
                if (evaluator.needsDisk(store, id)) {
                    break;
                }
            }
        }
        return end || found.size() == count ? currentAnswer() : null;
    }

    @Override
    public Answer currentAnswer() {
        return new Answer.Page(found, reached, end);
    }
}
