package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.job.QueuedTaskEntry;

/** Lists the open transactions of a space and finds those that have held entries for at least a few seconds. */
public final class TransactionInspector {
    private static final int MAX_FETCHED = 2_048;
    private static final int MAX_EXAMINED = 32;
    private static final int MAX_SHOWN = 8;
    private static final long MIN_NOTABLE_AGE_MILLIS = 3_000;
    private final SpaceClient space;

    private final ClientNameCache names;
    private final long now;

    /**
     * Creates an inspector.
     *
     * @param now space time in milliseconds
     */
    public TransactionInspector(SpaceClient space, ClientNameCache names, long now) {
        this.space = space;
        this.names = names;
        this.now = now;
    }

    /**
     * Returns the transactions that have held entries for some time. Task leases are omitted, because it is normal for
     * workers to hold the tasks that they run.
     */
    public List<TransactionSummary> notable() throws Exception {
        List<Answer.Transaction> old = all().stream()
                .filter(each -> each.written() + each.taken() + each.read() > 0)
                .filter(each -> now - each.sinceMillis() >= MIN_NOTABLE_AGE_MILLIS)
                .limit(MAX_EXAMINED)
                .toList();
        var lines = new ArrayList<TransactionSummary>();
        for (Answer.Transaction each : old) {
            HeldEntry heldEntry = heldEntry(each);
            if (!heldEntry.className.equals(QueuedTaskEntry.class.getName()) && lines.size() < MAX_SHOWN) {
                lines.add(line(each, heldEntry));
            }
        }
        return lines;
    }

    /** Returns all open transactions, oldest first. */
    public List<TransactionSummary> lines() throws Exception {
        var lines = new ArrayList<TransactionSummary>();
        for (Answer.Transaction each : all()) {
            lines.add(line(each, heldEntry(each)));
        }
        return lines;
    }

    private List<Answer.Transaction> all() throws Exception {
        var all = new ArrayList<Answer.Transaction>();
        long after = 0;
        boolean end = false;
        while (!end && all.size() < MAX_FETCHED) {
            Answer.Transactions page =
                    Answers.get(space.queries().look(new Question.Transactions(after), Answer.Transactions.class));
            for (Answer.Transaction each : page.transactions()) {
                all.add(each);
                after = each.transaction();
            }
            end = page.end();
        }
        all.sort(Comparator.comparingLong(Answer.Transaction::sinceMillis));
        return all;
    }

    /** One of the entries that a transaction holds. */
    private record HeldEntry(long entry, String className) {
        static final HeldEntry NONE = new HeldEntry(0, "");
    }

    private HeldEntry heldEntry(Answer.Transaction transaction) throws Exception {
        if (transaction.entries().isEmpty()) {
            return HeldEntry.NONE;
        }
        long entry = transaction.entries().get(0);
        Answer.Page page = Answers.get(
                space.queries().look(new Question.Browse(Filter.ALL, entry - 1, false, 1), Answer.Page.class));
        if (page.rows().isEmpty() || page.rows().get(0).entry() != entry) {
            return HeldEntry.NONE;
        }
        Row row = page.rows().get(0);
        EntryType type =
                Answers.get(space.queries().typesOf(List.of(row.type()))).getOrDefault(row.type(), EntryType.ANY);
        return new HeldEntry(entry, type.className());
    }

    private TransactionSummary line(Answer.Transaction each, HeldEntry heldEntry) {
        return new TransactionSummary(
                Long.toString(each.transaction()),
                HoldingClient.of(names.client(each.client()), now),
                each.sinceMillis() == 0 ? -1 : Math.max(0, now - each.sinceMillis()),
                Math.max(0, each.untilMillis() - now),
                TransactionSummary.does(each),
                heldEntry.entry,
                EntryType.simpleName(heldEntry.className));
    }
}
