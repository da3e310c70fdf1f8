package org.gridspace.verify.processes;

import java.util.List;

/**
 * What came of one outage.
 *
 * @param outage what happened, in words
 * @param spaces how many spaces had it
 * @param kept how many entries clients had taken that lived on
 * @param left how many could be taken afterwards
 * @param wrongs what is wrong, in words
 */
public record OutageReport(String outage, int spaces, long kept, long left, List<String> wrongs) {
    /** Copies. */
    public OutageReport {
        wrongs = List.copyOf(wrongs);
    }
}
