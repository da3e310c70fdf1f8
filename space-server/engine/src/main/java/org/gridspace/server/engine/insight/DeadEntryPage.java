package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Groups one page of the dead entries of a type. Stateless. */
final class DeadEntryPage {
    private static final int MAX_ENTRIES = 4096;
    private static final int MAX_REASONS = 256;

    private DeadEntryPage() {}

    static Answer.Deaths of(SpaceState state, Question.Deaths question) {
        AttemptTable attempts = state.store().attempts();
        List<TypeNode> types =
                Stream.ofNullable(state.types().node(question.type())).toList();
        var scanner =
                EntryScanner.through(state.store(), types, List.of(state.store().dead()), question.after(), false);
        Map<String, List<Long>> byReason = new LinkedHashMap<>();
        long reached = question.after();
        long id = scanner.next();
        for (int count = 0;
                id >= 0 && count < MAX_ENTRIES && byReason.size() < MAX_REASONS;
                count++, id = scanner.next()) {
            byReason.computeIfAbsent(attempts.get(id).reason(), absent -> new ArrayList<>())
                    .add(id);
            reached = id;
        }
        var groups = new ArrayList<Answer.DeadGroup>();
        byReason.forEach((reason, entries) -> groups.add(new Answer.DeadGroup(reason, entries)));
        List<Long> diedMillis = byReason.values().stream()
                .flatMap(List::stream)
                .map(attempts::diedMillis)
                .toList();
        return new Answer.Deaths(groups, reached, id < 0, diedMillis);
    }
}
