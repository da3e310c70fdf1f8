package org.gridspace.console.command;

import java.util.ArrayList;
import java.util.List;
import net.jini.core.lease.Lease;
import net.jini.lease.LeaseRenewalManager;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.entry.PackedEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gridspace watch}: entries as they come. */
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        header = "Shows entries as they come.",
        description = {"Shows each entry that matches when it becomes visible, and leaves it there, until Ctrl-C."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class WatchCommand extends GridCommand {
    private static final long LEASE_MILLIS = 60_000;

    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "SPACE", description = "The space's name.")
    private String space;

    @Parameters(
            index = "1",
            paramLabel = "CLASS",
            description = "The entry class, or a superclass; java.lang.Object matches every entry.")
    private String className;

    @Parameters(
            index = "2..*",
            paramLabel = "field=type:value",
            description = {
                "A field that must have this value; fields that aren't given match anything.",
                FieldText.TYPES
            })
    private List<String> fields = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        List<FieldText> wanted = FieldText.parseAll(fields);
        try (GridLookup grid = network.lookup(err());
                SpaceClient client = grid.connect(space)) {
            var known = new KnownTypes(Answer.of(client.census()));
            if (known.named(className).isEmpty()) {
                err().println("No class is called " + className + " here yet" + known.hint(className));
                known = KnownTypes.awaitNamed(client, className, Long.MAX_VALUE);
            }
            PackedEntry template = FieldText.pack(known.withFields(className, wanted), wanted);
            SpaceLease lease =
                    Answer.of(client.onlooker().watchPacked(template, LEASE_MILLIS, (id, number, visible, entry) -> {
                        if (entry != null) {
                            new EntryText(entry).print(out(), output.json());
                        }
                    }));
            new LeaseRenewalManager().renewUntil(lease, Lease.FOREVER, null);
            err().println("Watching; Ctrl-C ends it.");
            client.sessionEnd().get();
            throw new CommandFailed(ExitCode.UNREACHABLE, "the space has gone");
        }
    }
}
