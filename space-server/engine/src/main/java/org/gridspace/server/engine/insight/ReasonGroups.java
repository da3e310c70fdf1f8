package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.insight.FailureCause;
import org.gridspace.insight.FlowFigures.Failures;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryStore;

/** Groups reasons by their {@link FailureCause} and the pattern of their message during one query, at a bounded cost. */
final class ReasonGroups {
    /** Beyond this many different reasons, only equal ones count as alike. */
    private static final int MAX_REASONS = 400;

    private final EntryStore store;
    private final Map<String, String> known = new HashMap<>();

    ReasonGroups(EntryStore store) {
        this.store = store;
    }

    String of(String reason) {
        return known.size() < MAX_REASONS
                ? known.computeIfAbsent(reason, each -> FailureCause.of(each) + "\n" + FailureCause.patternOf(each))
                : known.getOrDefault(reason, reason);
    }

    /** Reads the reasons from the entries, so that none is reported after its entry has been removed. */
    Failures among(LongList newestFirst) {
        Map<String, List<String>> byCause = new LinkedHashMap<>();
        int count = 0;
        for (long id : newestFirst) {
            AttemptTable.Row row = store.attempts().get(id);
            if (row.failedAttempts() > 0) {
                byCause.computeIfAbsent(of(row.reason()), absent -> new ArrayList<>())
                        .add(row.failure());
                count++;
            }
        }
        List<String> alike = byCause.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        return new Failures(newestFirst.size(), count, alike.size(), alike.isEmpty() ? "" : alike.get(0));
    }
}
