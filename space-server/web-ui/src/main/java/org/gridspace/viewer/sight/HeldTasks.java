package org.gridspace.viewer.sight;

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
import org.gridspace.job.TaskEntry;
import org.gridspace.viewer.words.Values;

/**
 * How many tasks of each job workers have. A task that is held is found by its hold, of which there are as many as the grid has places for tasks: so it doesn't matter how many tasks wait. Confined to
 * one thread.
 */
final class HeldTasks {
    private static final int MOST_PAGES = 64;

    private final SpaceClient space;
    private final Map<String, Integer> counts = new HashMap<>();

    /** Asks the space; fails if that can't be looked into. */
    HeldTasks(SpaceClient space) throws Exception {
        this.space = space;
        TreeSet<Long> held = held();
        if (!held.isEmpty()) {
            count(TaskEntry.class, held);
            count(LaterTaskEntry.class, held);
        }
    }

    /** How many there are of a job. */
    int of(UUID job) {
        return counts.getOrDefault(job.toString(), 0);
    }

    /** The entries that transactions have taken. */
    private TreeSet<Long> held() throws Exception {
        var held = new TreeSet<Long>();
        long after = 0;
        for (int page = 0; page < MOST_PAGES; page++) {
            Answer.Transactions found =
                    SpaceSight.get(space.onlooker().look(new Question.Transactions(after), Answer.Transactions.class));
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

    /** Goes from one held entry to the next: tasks are taken in their order, so a page has many. */
    private void count(Class<?> type, TreeSet<Long> held) throws Exception {
        var filter = new Filter(type.getName(), List.of());
        Long next = held.first();
        for (int page = 0; page < MOST_PAGES && next != null; page++) {
            Answer.Page found = SpaceSight.get(space.onlooker()
                    .look(new Question.Browse(filter, next - 1, false, Question.MOST_LINES), Answer.Page.class));
            Map<Integer, EntryType> types = SpaceSight.get(space.onlooker()
                    .typesOf(found.rows().stream().map(Row::type).distinct().toList()));
            for (Row row : found.rows()) {
                if (row.hold().keeping() == Row.Keeping.TAKEN) {
                    count(row, types.getOrDefault(row.type(), EntryType.ANY));
                }
            }
            next = found.end() ? null : held.higher(found.reached());
        }
    }

    /** Parts of tasks have no number, and don't count. */
    private void count(Row row, EntryType type) {
        List<String> names = type.fields().stream().map(EntryType.Field::name).toList();
        int job = names.indexOf("job");
        int number = names.indexOf("number");
        if (job >= 0 && number >= 0 && row.cells().get(number).shown() != null) {
            counts.merge(Values.of(row.cells().get(job)).text(), 1, Integer::sum);
        }
    }
}
