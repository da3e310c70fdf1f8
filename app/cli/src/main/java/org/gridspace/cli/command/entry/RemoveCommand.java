package org.gridspace.cli.command.entry;

import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.output.Json;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.common.QuantityFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code gridspace remove}. */
@Command(
        name = "remove",
        header = "Remove entries from a space.",
        description =
                "Remove the matching entries that are ready or delayed, without printing them. Held and dead entries"
                        + " stay; `dead --remove` removes the latter.")
public final class RemoveCommand extends QueryCommand {
    @Option(
            names = "--all",
            description = "Remove all entries of the class; needed if there is no condition. Default: off.")
    private boolean removesAll;

    @Mixin
    private final ForceOption force = new ForceOption();

    @Override
    public Integer call() throws Exception {
        if (conditions().conditions().isEmpty() && !removesAll) {
            throw UsageErrors.of("specify a condition, or --all to remove every ready and delayed entry of the class");
        }
        return run(force.doubts());
    }

    @Override
    public void apply(SpaceClient client, Query<?> query) {
        long count = SpaceClients.typed(client).remove(query);
        if (output.json()) {
            Json.print(out(), Json.object("removed", count));
        } else {
            out().println(QuantityFormat.count(count, "entry was removed", "entries were removed"));
        }
    }
}
