package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.Answer;

/**
 * Describes an open transaction and the entries that it holds. Immutable.
 *
 * @param transaction the transaction ID as a string, because JavaScript numbers are too small for it
 * @param holder the client that uses the transaction
 * @param sinceMillis how long it has been open, or -1 if unknown
 * @param leftMillis the maximum remaining time
 * @param does a summary of its operations, such as {@code has taken 2 entries, written 1 entry}
 * @param entry the ID of one entry that it holds, or 0 if there is none
 * @param name the simple class name of that entry
 */
public record TransactionSummary(
        String transaction,
        HoldingClient holder,
        long sinceMillis,
        long leftMillis,
        String does,
        long entry,
        String name) {
    /** Returns a label for the held entry, such as {@code Order #601}, or {@code entries} if it is unknown. */
    public String what() {
        return entry == 0 ? "entries" : name + " #" + entry;
    }

    static String does(Answer.Transaction transaction) {
        List<String> actions = new ArrayList<>();
        add("taken ", transaction.taken(), actions);
        add("written ", transaction.written(), actions);
        add("read ", transaction.read(), actions);
        return actions.isEmpty() ? "has done nothing yet" : "has " + String.join(", ", actions);
    }

    private static void add(String action, int entries, List<String> actions) {
        if (entries > 0) {
            actions.add(action + QuantityFormat.count(entries, "entry", "entries"));
        }
    }
}
