package org.gridspace.console.command;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.console.output.Table;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Owner;
import org.gridspace.viewer.sight.GridWorker;
import org.gridspace.viewer.sight.ShareLine;
import org.gridspace.viewer.words.Amounts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gridspace shares}: who has used and given what. */
@Command(
        name = "shares",
        mixinStandardHelpOptions = true,
        header = "Says who has used how much of a grid's workers.",
        description = {
            "Lists what each worker has counted to each owner, in processor time: of late, which halves in five minutes and decides whose turn "
                    + "it is; in all; and what the owner has given and is owed."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class SharesCommand extends GridCommand {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws Exception {
        List<MemberInfo> workers;
        try (GridLookup grid = network.lookup(err())) {
            workers = grid.workers().stream()
                    .map(FoundMember::info)
                    .sorted(Comparator.comparing(MemberInfo::id))
                    .toList();
        }
        List<ShareLine> each = workers.stream()
                .flatMap(worker -> ShareLine.of(name(worker), worker.attributes()).stream())
                .toList();
        List<ShareLine> all = ShareLine.ofAll(workers.stream()
                .map(worker -> GridWorker.of(worker.address(), worker.attributes()))
                .toList());
        if (output.json()) {
            Json.print(out(), Json.object("shares", each, "all", all));
        } else if (each.isEmpty()) {
            out().println(workers.isEmpty() ? "The grid has no worker." : "Nobody has used its workers.");
        } else {
            var table = new Table("WORKER", "OWNER", "WEIGHT", "OF LATE", "PART", "IN ALL", "OWED");
            Stream.concat(each.stream(), workers.size() > 1 ? all.stream() : Stream.empty())
                    .forEach(line -> table.add(
                            line.worker().isEmpty() ? "all" : line.worker(),
                            line.owner(),
                            line.weight() == 0 ? "-" : Integer.toString(line.weight()),
                            Amounts.time(line.recentMillis()),
                            line.percent() + " %",
                            Amounts.time(line.totalMillis()),
                            line.owedMillis() == 0 ? "-" : Amounts.time(line.owedMillis())));
            table.print(out());
        }
        if (!output.json()) {
            workers.stream()
                    .filter(worker -> worker.attributes().containsKey(JobNeeds.RESTING))
                    .map(worker -> name(worker) + " takes no tasks: "
                            + worker.attributes().get(JobNeeds.RESTING))
                    .forEach(line -> out().println(DeathCertificate.cleaned(line, DeathCertificate.MAX_LINE)));
        }
        out().flush();
        return ExitCode.DONE.number();
    }

    /** As in the lines and histories of tasks. */
    private static String name(MemberInfo worker) {
        return worker.id().toString().split("-", 2)[0] + " of "
                + Owner.of(worker.attributes().get(Owner.ATTRIBUTE)).name();
    }
}
