package org.gridspace.server.engine.insight;

import java.util.BitSet;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.ValueLoad;
import org.gridspace.server.engine.entries.LargeValues;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Finds the entries on disk that a request with the conditions of a filter would load, without loading any. Stateless. */
final class LoadInspector {
    private LoadInspector() {}

    static Answer.Load of(Question.Load question, SpaceState state, InspectionMetadata metadata) {
        ValueLoad load = loadFor(question.filter(), state);
        return new Answer.Load(
                load.field().substring(0, Math.min(load.field().length(), EntryType.MAX_NAME_LENGTH)),
                load.bytes(),
                load.bytes() > 0 && !metadata.hasRoomToLoad(load.bytes(), question.takes()));
    }

    /** Any version of the class that has the fields will do, because a request loads the entries of all versions. */
    private static ValueLoad loadFor(Filter filter, SpaceState state) {
        LargeValues values = state.store().largeValues();
        List<String> compared = filter.tests().stream()
                .filter(test -> values.isLarge(test.value())
                        || test.comparison() != Filter.Comparison.IS && test.comparison() != Filter.Comparison.IS_NOT)
                .map(Filter.Test::field)
                .toList();
        for (TypeNode node : state.types().nodes()) {
            if (node.type().className().equals(filter.className())) {
                List<String> names =
                        node.type().fields().stream().map(EntryType.Field::name).toList();
                if (names.containsAll(compared)) {
                    var fields = new BitSet();
                    compared.forEach(name -> fields.set(names.lastIndexOf(name)));
                    return values.loadFor(node, fields);
                }
            }
        }
        return ValueLoad.NONE;
    }
}
