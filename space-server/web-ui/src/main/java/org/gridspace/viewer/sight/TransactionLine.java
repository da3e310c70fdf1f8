package org.gridspace.viewer.sight;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.viewer.words.Amounts;

/**
 * A transaction that keeps entries from others. Immutable.
 *
 * @param transaction its number, as text: JavaScript has no numbers of that size
 * @param holder whose it is
 * @param sinceMillis for how long it has been open; -1 if that isn't known
 * @param leftMillis how long it goes on at most
 * @param does what it has done: {@code has taken 2 entries, written 1 entry}
 * @param entry the number of one of these; 0 if there's none
 * @param name the simple name of that one's class
 */
public record TransactionLine(
        String transaction, Holder holder, long sinceMillis, long leftMillis, String does, long entry, String name) {
    /** {@code Order #601}; {@code entries} if it isn't known which. */
    public String what() {
        return entry == 0 ? "entries" : name + " #" + entry;
    }

    static String does(Answer.Transaction transaction) {
        List<String> deeds = new ArrayList<>();
        add("taken ", transaction.taken(), deeds);
        add("written ", transaction.written(), deeds);
        add("read ", transaction.read(), deeds);
        return deeds.isEmpty() ? "has done nothing yet" : "has " + String.join(", ", deeds);
    }

    private static void add(String deed, int entries, List<String> deeds) {
        if (entries > 0) {
            deeds.add(deed + Amounts.count(entries, "entry", "entries"));
        }
    }
}
