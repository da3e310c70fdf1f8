package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FailureCause;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryScanner;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Groups one page of the dead entries of a type. Stateless. */
final class DeadEntryPage {
    private static final int MAX_ENTRIES = 4096;
    private static final int MAX_GROUPS = 100;

    /** Finding the cause of a reason takes microseconds, and the space does nothing else meanwhile. */
    private static final int MAX_REASONS_BY_CAUSE = 256;

    private DeadEntryPage() {}

    static Answer.Dead byReason(SpaceState state, Question.Dead question) {
        return page(state, question.type(), question.after(), reason -> reason, () -> false);
    }

    static Answer.Deaths byCause(SpaceState state, Question.Deaths question) {
        Map<String, String> causes = new HashMap<>();
        Answer.Dead page = page(
                state,
                question.type(),
                question.after(),
                reason -> causes.computeIfAbsent(reason, FailureCause::of),
                () -> causes.size() >= MAX_REASONS_BY_CAUSE);
        return new Answer.Deaths(
                page,
                page.groups().stream()
                        .flatMap(group -> group.entries().stream())
                        .map(state.store().attempts()::diedMillis)
                        .toList());
    }

    private static Answer.Dead page(
            SpaceState state, int type, long after, UnaryOperator<String> keyOf, BooleanSupplier isFull) {
        AttemptTable attempts = state.store().attempts();
        List<TypeNode> types = Stream.ofNullable(state.types().node(type)).toList();
        var scanner =
                EntryScanner.through(state.store(), types, List.of(state.store().dead()), after, false);
        Map<String, List<Long>> byKey = new LinkedHashMap<>();
        long reached = after;
        long id = scanner.next();
        for (int count = 0; id >= 0 && count < MAX_ENTRIES && !isFull.getAsBoolean(); count++, id = scanner.next()) {
            String key = keyOf.apply(attempts.get(id).reason());
            boolean hasGroup = byKey.size() < MAX_GROUPS || byKey.containsKey(key);
            byKey.computeIfAbsent(hasGroup ? key : "", absent -> new ArrayList<>())
                    .add(id);
            reached = id;
        }
        var groups = new ArrayList<Answer.DeadGroup>();
        byKey.forEach((key, entries) -> groups.add(new Answer.DeadGroup(
                key.isEmpty()
                        ? ""
                        : attempts.get(entries.get(entries.size() - 1)).reason(),
                entries)));
        return new Answer.Dead(groups, reached, id < 0);
    }
}
