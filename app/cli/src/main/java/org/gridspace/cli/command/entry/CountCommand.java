package org.gridspace.cli.command.entry;

import org.gridspace.cli.output.Json;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import picocli.CommandLine.Command;

/** Implements {@code gridspace count}. */
@Command(
        name = "count",
        header = "Count the entries in a space.",
        description = "Print how many matching entries are ready, held, delayed and dead.")
public final class CountCommand extends QueryCommand {
    @Override
    public Integer call() throws Exception {
        return run(ConditionChecker.Doubts.WARN);
    }

    @Override
    public void apply(SpaceClient client, Query<?> query) {
        Counts counts = SpaceClients.typed(client).count(query);
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "ready",
                            counts.ready(),
                            "held",
                            counts.held(),
                            "delayed",
                            counts.delayed(),
                            "dead",
                            counts.dead(),
                            "total",
                            counts.total()));
        } else {
            out().println(counts.total() + " in all: " + counts.ready() + " ready, " + counts.held() + " held, "
                    + counts.delayed() + " delayed, " + counts.dead() + " dead");
        }
    }
}
