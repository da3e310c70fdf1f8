package org.gridspace.cli.command.queue;

import org.gridspace.admin.action.QueueActions;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.command.entry.ForceOption;
import org.gridspace.cli.command.entry.QueryCommand;
import org.gridspace.cli.output.Json;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.QuantityFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code gridspace queues give-up}. */
@Command(
        name = "give-up",
        header = "Stop retrying entries, and make them dead.",
        description =
                "Make the matching entries dead that wait for their next attempt or are postponed, and print their"
                        + " number. They keep their reasons, and `dead --revive` revives them. An entry that a consumer holds"
                        + " at that moment stays as it is.")
public final class QueuesGiveUpCommand extends QueryCommand {
    @Option(
            names = "--all",
            description = "Give up on all such entries of the class; needed if there is no condition. Default: off.")
    private boolean affectsAll;

    @Mixin
    private final ForceOption force = new ForceOption();

    @Override
    public Integer call() throws Exception {
        QueuesCommand.refuseArgumentsBefore(spec());
        if (conditions().conditions().isEmpty() && !affectsAll) {
            throw UsageErrors.of(
                    "specify a condition, or --all to give up on every failed and postponed entry of the class");
        }
        return run(force.doubts());
    }

    @Override
    public void apply(SpaceClient client, Query<?> query) {
        long count = new QueueActions(client).giveUp(query);
        if (output.json()) {
            Json.print(out(), Json.object("givenUp", count));
        } else {
            out().println(QuantityFormat.count(count, "entry was", "entries were") + " made dead");
        }
    }
}
