package org.gridspace.viewer.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.viewer.diagnosis.FieldValueFormat;

/**
 * Counts the tasks of each job that workers are running. Running tasks are found through their task leases. There is at
 * most one lease per worker slot, so the cost does not depend on the number of queued tasks. Confined to one thread.
 */
final class RunningTaskCounter {
    private static final int MAX_PAGES = 64;

    private final SpaceClient space;
    private final Map<String, Integer> counts = new HashMap<>();

    /** Queries the space for its running tasks. Fails if the space cannot be inspected. */
    RunningTaskCounter(SpaceClient space) throws Exception {
        this.space = space;
        TreeSet<Long> held = held();
        if (!held.isEmpty()) {
            count(QueuedTaskEntry.class, held);
            count(TaskEntry.class, held); // this and the next are written by masters of the previous release
            count(LaterTaskEntry.class, held);
        }
    }

    /** Returns the number of running tasks of a job. */
    int of(UUID job) {
        return counts.getOrDefault(job.toString(), 0);
    }

    /** Returns the IDs of the entries that transactions hold. */
    private TreeSet<Long> held() throws Exception {
        var held = new TreeSet<Long>();
        long after = 0;
        for (int page = 0; page < MAX_PAGES; page++) {
            Answer.Transactions found =
                    SpacePoller.get(space.onlooker().look(new Question.Transactions(after), Answer.Transactions.class));
            for (Answer.Transaction transaction : found.transactions()) {
                held.addAll(transaction.entries());
                after = transaction.transaction();
            }
            if (found.end()) {
                break;
            }
        }
        return held;
    }

    /**
     * Counts the held tasks of a type, starting each page at the next held entry. Tasks are taken in order, so one page
     * usually covers many of them.
     */
    private void count(Class<?> type, TreeSet<Long> held) throws Exception {
        var filter = new Filter(type.getName(), List.of());
        Long next = held.first();
        for (int page = 0; page < MAX_PAGES && next != null; page++) {
            Answer.Page found = SpacePoller.get(space.onlooker()
                    .look(new Question.Browse(filter, next - 1, false, Question.MOST_LINES), Answer.Page.class));
            Map<Integer, EntryType> types = SpacePoller.get(space.onlooker()
                    .typesOf(found.rows().stream().map(Row::type).distinct().toList()));
            for (Row row : found.rows()) {
                if (row.hold().keeping() == Row.Keeping.TAKEN) {
                    count(row, types.getOrDefault(row.type(), EntryType.ANY));
                }
            }
            next = found.end() ? null : held.higher(found.reached());
        }
    }

    /** Counts one task. Subtasks have no task number and are not counted. */
    private void count(Row row, EntryType type) {
        List<String> names = type.fields().stream().map(EntryType.Field::name).toList();
        int job = names.indexOf("job");
        int number = names.indexOf("number");
        if (job >= 0 && number >= 0 && row.cells().get(number).shown() != null) {
            counts.merge(FieldValueFormat.of(row.cells().get(job)).text(), 1, Integer::sum);
        }
    }
}
