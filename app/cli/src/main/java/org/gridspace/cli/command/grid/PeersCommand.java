package org.gridspace.cli.command.grid;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.ConnectionOptions;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.RemoteCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code gridspace peers}, which lists the registered members of a grid. */
@Command(
        name = "peers",
        header = "List the trackers, spaces and workers of a grid.",
        description = {
            "List the members that are registered with the trackers. A member that"
                    + " has crashed stays listed for up to 30 seconds."
        })
public final class PeersCommand extends BaseCommand {
    @Mixin
    private ConnectionOptions network;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws Exception {
        try (TrackerLookup grid = network.findTracker(err())) {
            List<FoundMember> members = grid.members().stream()
                    .sorted(Comparator.comparing((FoundMember m) -> m.info().kind())
                            .thenComparing(m -> m.info().name())
                            .thenComparing(m -> m.info().id()))
                    .toList();
            print(out(), members);
        }
        return ExitCode.DONE.number();
    }

    private void print(PrintWriter out, List<FoundMember> members) {
        if (output.json()) {
            Json.print(
                    out,
                    Json.object(
                            "peers", members.stream().map(PeersCommand::json).toList()));
            return;
        }
        var table = new Table("KIND", "NAME", "ADDRESS", "MACHINE", "SINCE", "ID", "ATTRIBUTES");
        for (FoundMember member : members) {
            MemberInfo info = member.info();
            table.add(
                    info.kind(),
                    info.name(),
                    info.kind().equals(MemberInfo.WORKER) ? MemberInfo.hostOf(info.address()) : info.address(),
                    info.attributes().getOrDefault(MemberInfo.MACHINE, "-"),
                    member.since().toString(),
                    info.id().toString(),
                    text(info.attributes()));
        }
        table.print(out);
    }

    private static Object json(FoundMember member) {
        MemberInfo info = member.info();
        return Json.object(
                "kind", info.kind(),
                "name", info.name(),
                "id", info.id().toString(),
                "address", info.address(),
                "since", member.since().toString(),
                "attributes", info.attributes());
    }

    private static String text(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .filter(attribute -> attribute.getValue().indexOf(' ') < 0) // omit free-text values, which are too long
                .filter(attribute ->
                        !List.of(MemberInfo.MACHINE, RemoteCheck.ATTRIBUTE).contains(attribute.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .map(attribute -> attribute.getKey() + "=" + attribute.getValue())
                .collect(Collectors.joining(" "));
    }
}
