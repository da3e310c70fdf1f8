package org.gridspace.admin.job;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.session.Answers;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.job.QueuedTaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that workers have leased in a space. There are only a few leases per worker slot, so the cost of reading
 * them does not depend on the number of queued tasks. Immutable.
 *
 * @param isComplete false if the leases were too scattered to read them all
 */
record TaskLeases(List<Lease> all, boolean isComplete) {
    private static final int MAX_PAGES = 64;

    /**
     * The lease of a task, a batch of tasks or a subtask.
     *
     * @param number the number of the first task, or null for a subtask, which the master does not count
     * @param tasks the number of tasks
     * @param client the session that holds the lease
     */
    record Lease(UUID job, @Nullable Integer number, int tasks, long client) {}

    /** Reads the leases of all tasks. */
    static TaskLeases read(SpaceClient space) throws Exception {
        List<Lease> leases = new ArrayList<>();
        boolean isComplete = collect(space, held(space), leases);
        return new TaskLeases(List.copyOf(leases), isComplete);
    }

    /** Returns the IDs of the entries that transactions hold. */
    private static TreeSet<Long> held(SpaceClient space) throws Exception {
        var held = new TreeSet<Long>();
        long after = 0;
        for (int page = 0; page < MAX_PAGES; page++) {
            Answer.Transactions found =
                    Answers.get(space.queries().look(new Question.Transactions(after), Answer.Transactions.class));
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

    /** Starts each page at the next held entry. Tasks are taken in order, so one page usually covers many of them. Returns whether all were read. */
    private static boolean collect(SpaceClient space, TreeSet<Long> held, List<Lease> leases) throws Exception {
        Long next = held.isEmpty() ? null : held.first();
        for (int page = 0; page < MAX_PAGES && next != null; page++) {
            int rows = Math.min(Question.MOST_LINES, 2 * held.tailSet(next).size());
            Answer.Page found = RowFields.page(space, QueuedTaskEntry.class, next - 1, rows);
            for (RowFields task : Answers.get(RowFields.in(space, found))) {
                Row.Hold hold = task.row().hold();
                UUID job = hold.keeping() == Row.Keeping.TAKEN ? task.job() : null;
                if (job != null) {
                    leases.add(new Lease(job, task.integer("number"), Math.max(1, task.count("count")), hold.client()));
                }
            }
            next = found.end() ? null : held.higher(found.reached());
        }
        return next == null;
    }

    /** Returns the number of leased tasks of each job. A task that a quorum runs several times counts once. */
    Map<UUID, Long> tasksByJob() {
        Map<UUID, Long> counts = new HashMap<>();
        all.stream()
                .filter(lease -> lease.number != null)
                .map(lease -> new Lease(lease.job, lease.number, lease.tasks, 0))
                .distinct()
                .forEach(lease -> counts.merge(lease.job, (long) lease.tasks, Long::sum));
        return counts;
    }
}
