package org.gridspace.admin.wait;

import java.util.List;
import org.gridspace.admin.finding.Finding;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.Answer;

/**
 * Explains why a request is blocked or would block, with supporting evidence. The browser, the command line and the API
 * all show this diagnosis. Immutable.
 *
 * @param finding the cause and its remedy. Its level is {@code bad} if the request cannot be served in the current state, {@code warn} if
 *     another client holds the entry, {@code ok} for a normal wait, or empty if the entries that were checked prove neither
 * @param wanted the operation and its template
 * @param arguments the template as shell-quoted arguments for {@code gridspace why SPACE}
 * @param fields the column names for {@code nearest}
 * @param nearest a row with the conditions, followed by the closest entries
 * @param checks the checks that were made
 */
public record WaitDiagnosis(
        Finding finding,
        String wanted,
        String arguments,
        List<String> fields,
        List<NearestEntry> nearest,
        List<Check> checks) {
    /** Copies the lists. */
    public WaitDiagnosis {
        fields = List.copyOf(fields);
        nearest = List.copyOf(nearest);
        checks = List.copyOf(checks);
    }

    /** Returns this diagnosis, or one with the same evidence that says why the space would refuse the request. */
    public WaitDiagnosis given(Answer.Load load) {
        if (!load.isRefused()) {
            return this;
        }
        String refusal = "The space would refuse this query, because it compares large values of " + load.fields()
                + ". " + QuantityFormat.bytes(load.bytes())
                + " of entries would have to move from the disk into the heap, and do not fit.";
        String remedy = "Leave that field out of the query, and select by a small field such as an ID.";
        return new WaitDiagnosis(
                Finding.of("", Finding.BAD, refusal, "", remedy), wanted, arguments, fields, nearest, checks);
    }

    /**
     * An entry that comes close to matching.
     *
     * @param entry the entry ID, or 0 for the row with the conditions
     * @param cells the column values
     * @param hits the indexes of the columns that do not match
     */
    public record NearestEntry(long entry, List<String> cells, List<Integer> hits) {
        /** Copies the lists. */
        public NearestEntry {
            cells = List.copyOf(cells);
            hits = List.copyOf(hits);
        }
    }

    /**
     * One check of the diagnosis.
     *
     * @param level the severity
     * @param what what was checked
     * @param result what was found
     */
    public record Check(String level, String what, String result) {}
}
