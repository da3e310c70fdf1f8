package org.gridspace.cli.command.grid;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.LookupCommand;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.TypeCount;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace ls}, which lists the spaces of a grid or the entry classes of one space. */
@Command(
        name = "ls",
        header = "List the spaces of a grid, or the entry classes in one.",
        description = {
            "List the registered spaces. If SPACE is given, list its entry"
                    + " classes with their fields and number of ready entries."
        })
public final class LsCommand extends LookupCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SPACE",
            description = "Name of the space to inspect. Default: list all spaces.")
    private @Nullable String space;

    @Override
    public Integer call() throws Exception {
        try (GridLookup grid = network.lookup(space, this)) {
            if (space == null) {
                printSpaces(grid.spaces());
            } else {
                try (SpaceClient client = grid.connect(space)) {
                    printClasses(client.address(), FutureAwaiter.await(client.census()));
                }
            }
        }
        return ExitCode.DONE.number();
    }

    private void printSpaces(List<FoundSpace> found) {
        List<SpaceAddress> spaces = found.stream()
                .map(FoundSpace::address)
                .sorted(Comparator.comparing(SpaceAddress::name))
                .toList();
        PrintWriter out = out();
        if (output.json()) {
            Json.print(
                    out,
                    Json.object(
                            "spaces",
                            spaces.stream()
                                    .map(s -> Json.object(
                                            "name",
                                            s.name(),
                                            "id",
                                            s.spaceId().toString(),
                                            "address",
                                            HostPort.text(s.host(), s.port())))
                                    .toList()));
            return;
        }
        var table = new Table("SPACE", "ADDRESS", "ID");
        spaces.forEach(s -> table.add(
                s.name(), HostPort.text(s.host(), s.port()), s.spaceId().toString()));
        table.print(out);
    }

    private void printClasses(SpaceAddress address, List<TypeCount> census) {
        List<TypeCount> counts = census.stream()
                .sorted(Comparator.comparing(count -> count.type().className()))
                .toList();
        PrintWriter out = out();
        if (output.json()) {
            Json.print(
                    out,
                    Json.object(
                            "space",
                            address.name(),
                            "classes",
                            counts.stream().map(LsCommand::json).toList()));
            return;
        }
        var table = new Table("ENTRIES", "CLASS", "FIELDS");
        for (TypeCount count : counts) {
            List<String> fields =
                    count.type().fields().stream().map(EntryType.Field::name).toList();
            table.add(Long.toString(count.entries()), count.type().className(), String.join(", ", fields));
        }
        table.print(out);
    }

    private static Object json(TypeCount count) {
        return Json.object(
                "class", count.type().className(),
                "entries", count.entries(),
                "fields",
                        count.type().fields().stream()
                                .map(f -> Json.object("name", f.name(), "type", f.typeName()))
                                .toList());
    }
}
