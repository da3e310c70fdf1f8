package org.gridspace.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.annotation.Internal;

/**
 * The part of {@link JobDetails} about the residents that have not ended. Immutable.
 *
 * @param total the number of residents, including those that are not listed, as do the two sums
 * @param sampledMillis the length of the recent period in which the master has sampled {@link Row#aloneMillis}
 * @param listed at most {@value #MAX_LISTED} residents
 */
@Internal
public record ResidentReport(int total, long waitingCalls, long recoveries, long sampledMillis, List<Row> listed) {
    /** The maximum number of listed residents, which fits into an entry together with the longest failures. */
    public static final int MAX_LISTED = 50;

    private static final int MAX_ID = 20;

    /** Copies the list. */
    public ResidentReport {
        listed = List.copyOf(listed);
    }

    /**
     * The state of one resident.
     *
     * @param worker the beginning of its worker's ID, or an empty string if it has no worker
     * @param machine the name that the worker claims for its machine, or an empty string if it is unknown
     * @param isRecovering whether its value must be rebuilt before its next call
     * @param waitingCalls the number of unfinished calls, including those that have been sent
     * @param aloneMillis the time for which it was the only one of several residents with waiting calls
     */
    public record Row(
            String name,
            String worker,
            String machine,
            boolean isRecovering,
            int waitingCalls,
            int recoveries,
            long aloneMillis) {}

    void write(ReportEncoding.Writer out) {
        out.number(total);
        out.amount(waitingCalls);
        out.amount(recoveries);
        out.amount(sampledMillis);
        out.number(listed.size());
        for (Row row : listed) {
            out.text(row.name, MAX_ID);
            out.text(row.worker, MAX_ID);
            out.text(row.machine, TimingReport.MAX_NAME);
            out.flag(row.isRecovering);
            out.number(row.waitingCalls);
            out.number(row.recoveries);
            out.amount(row.aloneMillis);
        }
    }

    static ResidentReport read(ReportEncoding.Reader in) throws IOException {
        return new ResidentReport(in.integer(), in.amount(), in.amount(), in.amount(), rows(in));
    }

    private static List<Row> rows(ReportEncoding.Reader in) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (int left = in.number(MAX_LISTED, "residents"); left > 0; left--) {
            rows.add(new Row(
                    in.line(MAX_ID),
                    in.line(MAX_ID),
                    in.line(TimingReport.MAX_NAME),
                    in.flag(),
                    in.integer(),
                    in.integer(),
                    in.amount()));
        }
        return rows;
    }
}
