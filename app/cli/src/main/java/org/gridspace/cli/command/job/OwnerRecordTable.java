package org.gridspace.cli.command.job;

import java.io.PrintWriter;
import java.util.List;
import org.gridspace.cli.output.Table;
import org.gridspace.job.OwnerRecord;

/** Prints the records of owners' results for {@code gridspace shares} and {@code gridspace workers}. Stateless. */
public final class OwnerRecordTable {
    private OwnerRecordTable() {}

    /** Prints nothing if there are no records. */
    public static void print(List<OwnerRecord> records, PrintWriter out) {
        if (records.isEmpty()) {
            return;
        }
        out.println();
        out.println("Results under a quorum, as recorded on this machine (rounded; the counts halve every week):");
        var table = new Table("OWNER", "AGREED", "OUTVOTED", "EXCLUDED");
        records.forEach(each -> table.add(
                each.owner(),
                Long.toString(each.agreed()),
                Long.toString(each.outvoted()),
                each.excluded() ? "yes" : "no"));
        table.print(out);
        records.stream().map(OwnerRecord::says).filter(says -> !says.isEmpty()).forEach(out::println);
    }
}
