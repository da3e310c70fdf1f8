package org.gridspace.cli.command.grid;

import java.time.Duration;
import java.util.List;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.WorkerSummary;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.LookupCommand;
import org.gridspace.cli.command.job.OwnerRecordTable;
import org.gridspace.cli.command.run.WorkersUpCommand;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.job.OwnerRecord;
import org.gridspace.job.VoteHistoryFile;
import picocli.CommandLine.Command;

/** Implements {@code gridspace workers}, which lists the workers of a grid. */
@Command(
        name = "workers",
        subcommands = WorkersUpCommand.class,
        header = "List the workers of a grid.",
        description = {
            "List each worker with its machine, owner, state, busy slots and sandbox level. Also show why a worker is"
                    + " paused, and what its machine lacks for a stronger sandbox. Then list the records of the owners' results, as `gridspace shares` does."
        })
public final class WorkersCommand extends LookupCommand {
    /** The time to wait for the spaces, whose task leases show which slots are busy. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final int SHORT_ID_LENGTH = 8;

    @Override
    public Integer call() throws Exception {
        List<WorkerSummary> workers;
        try (GridLookup grid = network.lookup(null, this);
                var monitor = new GridMonitor(grid.consoleSpaces(), JobAdvisor.NONE, PATIENCE)) {
            workers = grid.workers().isEmpty() ? List.of() : monitor.view().workers();
        }
        List<OwnerRecord> records = VoteHistoryFile.recordsOf(network.network().identity());
        if (output.json()) {
            Json.print(out(), Json.object("workers", workers, "records", records));
        } else if (workers.isEmpty()) {
            out().println("The grid has no workers. Start one with `gridspace worker`.");
        } else {
            print(workers);
        }
        if (!output.json()) {
            OwnerRecordTable.print(records, out());
        }
        out().flush();
        return ExitCode.DONE.number();
    }

    private void print(List<WorkerSummary> workers) {
        var table =
                new Table("WORKER", "MACHINE", "OWNER", "STATE", "BUSY", "SLOTS", "SANDBOX", "LABELS", "CPU", "MEMORY");
        for (WorkerSummary worker : workers) {
            WorkerSummary.Load load = worker.load();
            table.add(
                    shortId(worker),
                    worker.machine(),
                    worker.owner(),
                    worker.state(),
                    worker.busy() < 0 ? "-" : Integer.toString(worker.busy()),
                    Integer.toString(worker.slots()),
                    worker.sandbox(),
                    worker.labels().isEmpty() ? "-" : String.join(",", worker.labels()),
                    load == null ? "-" : load.cpuPercent() + "%",
                    load == null ? "-" : 100 * load.usedBytes() / load.memoryBytes() + "%");
        }
        table.print(out());
        for (WorkerSummary worker : workers) {
            String missing = worker.missing().isEmpty() ? "" : " Missing for a stronger sandbox: " + worker.missing();
            String remarks = (worker.says() + missing).strip();
            if (!remarks.isEmpty()) {
                out().println();
                out().println(shortId(worker) + " on " + worker.machine() + ": " + remarks);
            }
        }
    }

    /** Returns the worker's ID in the form used in task output. */
    private static String shortId(WorkerSummary worker) {
        return worker.id().substring(0, Math.min(SHORT_ID_LENGTH, worker.id().length()));
    }
}
