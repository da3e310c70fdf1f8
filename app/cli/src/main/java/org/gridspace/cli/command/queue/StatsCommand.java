package org.gridspace.cli.command.queue;

import java.io.PrintWriter;
import java.util.List;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.LookupCommand;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.common.QuantityFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace stats}, which shows alerts and statistics for spaces. */
@Command(
        name = "stats",
        header = "Show alerts and statistics for a space.",
        description = {
            "Sample SPACE, or all registered spaces, for one second. Print any alerts,"
                    + " followed by the number, size and throughput of entries per class."
        })
public final class StatsCommand extends LookupCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SPACE",
            description = "Name of the space. Default: all spaces.")
    private @Nullable String space;

    @Override
    public Integer call() throws Exception {
        try (GridLookup grid = network.lookup(space, this)) {
            print(SpaceSample.of(grid, space));
        }
        return ExitCode.DONE.number();
    }

    private void print(List<SpaceOverview> seen) {
        PrintWriter out = out();
        if (output.json()) {
            Json.print(out, Json.object("spaces", seen));
            return;
        }
        seen.forEach(overview -> print(overview, out));
        out.flush();
    }

    private static void printQueues(List<QueueSummary> queues, PrintWriter out) {
        if (queues.isEmpty()) {
            return;
        }
        var table = new Table("QUEUE", "READY", "HELD", "OLDEST", "IN/S", "OUT/S", "EMPTY IN", "CONSUMERS");
        for (QueueSummary queue : queues) {
            table.add(
                    queue.className(),
                    Long.toString(queue.allReady()),
                    Long.toString(queue.held()),
                    SpaceSample.oldest(queue),
                    queue.in() < 0 ? "-" : Long.toString(Math.round(queue.in())),
                    queue.out() < 0 ? "-" : Long.toString(Math.round(queue.out())),
                    SpaceSample.left(queue),
                    SpaceSample.consumers(queue));
        }
        table.print(out);
        out.println();
    }

    private static void print(SpaceOverview overview, PrintWriter out) {
        SpaceOverview.Figures figures = overview.figures();
        out.println(overview.space() + ": " + QuantityFormat.count(figures.entries(), "entry", "entries") + ", "
                + QuantityFormat.bytes(figures.bytes()) + "; "
                + QuantityFormat.count(figures.clients(), "client", "clients") + ", "
                + QuantityFormat.count(figures.waits(), "waiting request", "waiting requests"));
        if (overview.alerts().isEmpty()) {
            out.println("No alerts.");
        }
        SpaceSample.printFindings(SpaceSample.findingsOf(overview).toList(), out);
        out.println();
        var table = new Table("CLASS", "ENTRIES", "SIZE", "HELD", "DELAYED", "DEAD");
        overview.classes()
                .forEach(each -> table.add(
                        each.className(),
                        Long.toString(each.entries()),
                        QuantityFormat.bytes(each.bytes()),
                        Long.toString(each.held()),
                        Long.toString(each.delayed()),
                        Long.toString(each.dead())));
        table.print(out);
        out.println();
        printQueues(overview.queues(), out);
        if (!overview.shared().isEmpty()) {
            var shared = new Table("SHARED", "AS", "OBJECTS", "SIZE", "WAITING");
            overview.shared()
                    .forEach(each -> shared.add(
                            each.name().isEmpty() ? "(shared by a job's tasks)" : each.name(),
                            each.as(),
                            Integer.toString(each.objects()),
                            QuantityFormat.bytes(each.bytes()),
                            Integer.toString(each.waits())));
            shared.print(out);
            out.println();
        }
    }
}
