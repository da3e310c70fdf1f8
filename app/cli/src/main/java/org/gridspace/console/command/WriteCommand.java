package org.gridspace.console.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import net.jini.core.lease.Lease;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.viewer.model.FieldEncoder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace write}, which writes an entry to a space without needing its class file. */
@Command(
        name = "write",
        mixinStandardHelpOptions = true,
        header = "Write an entry to a space.",
        description = {
            "Write one entry of CLASS with the given field values. If the space already knows the class,"
                    + " the fields must match it. Otherwise, the given fields define the class."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class WriteCommand extends BaseCommand {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "SPACE", description = "Name of the space.")
    private String space;

    @Parameters(index = "1", paramLabel = "CLASS", description = "Class name of the entry.")
    private String className;

    @Parameters(
            index = "2..*",
            paramLabel = "field=type:value",
            description = {
                "Value of a field, or field=NAME for an enum constant. Omitted fields are null.",
                FieldArgument.TYPES
            })
    private List<String> fields = new ArrayList<>();

    @Option(
            names = "--lease",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            description = "Duration after which the entry expires, such as 90s or 5m; a bare number means"
                    + " milliseconds. Default: the entry stays until it is taken.")
    private @Nullable Long leaseMillis;

    @Override
    public Integer call() throws Exception {
        if (leaseMillis != null && leaseMillis < 1) {
            throw UsageErrors.of("--lease " + leaseMillis + ": must be at least 1 ms");
        }
        List<FieldArgument> values = FieldArgument.parseAll(fields);
        try (GridLookup grid = network.lookup(space, this);
                SpaceClient client = grid.connect(space)) {
            var known = new KnownEntryTypes(FutureAwaiter.await(client.census()));
            EntryType type = known.named(className).isEmpty()
                    ? FieldArgument.define(className, values)
                    : known.withFields(className, values);
            if (type.equals(EntryType.ANY)) {
                throw UsageErrors.of(className + " is not an entry class; name one such as com.acme.Order");
            }
            KnownEntryTypes.requireComplete(type, values);
            KnownEntryTypes.requireReadable(type, values);
            var encoder = new FieldEncoder(client, type);
            PackedEntry entry = pack(encoder, type, values, client.version());
            long lease = leaseMillis == null ? Lease.FOREVER : leaseMillis;
            report(FutureAwaiter.await(client.writePacked(entry, lease)));
            encoder.warnings().forEach(warning -> err().println("Note: " + warning));
            if (known.named(className).isEmpty()) {
                known.suggestClass(className)
                        .ifPresent(name -> err().println("Note: " + className
                                + " is a new class in this space; a class with" + " a similar name exists: " + name));
            }
            return ExitCode.DONE.number();
        }
    }

    /** Leaves the enum constants to the encoder, because an entry, unlike a template, needs their ordinals. */
    private static PackedEntry pack(FieldEncoder encoder, EntryType type, List<FieldArgument> values, int spaceVersion)
            throws Exception {
        List<FieldArgument> typed =
                values.stream().filter(field -> !field.isConstant()).toList();
        var constants = new LinkedHashMap<String, @Nullable String>();
        values.stream().filter(FieldArgument::isConstant).forEach(field -> constants.put(field.name(), field.text()));
        try {
            return encoder.change(FieldArgument.pack(type, typed, spaceVersion).fields(), constants);
        } catch (IllegalArgumentException e) {
            throw UsageErrors.of(String.valueOf(e.getMessage()));
        }
    }

    private void report(SpaceLease lease) {
        boolean forever = lease.getExpiration() == Lease.FOREVER;
        var out = out();
        if (output.json()) {
            Json.print(
                    out,
                    Json.object(
                            "space",
                            space,
                            "class",
                            className,
                            "expires",
                            forever
                                    ? null
                                    : java.time.Instant.ofEpochMilli(lease.getExpiration())
                                            .toString()));
        } else {
            out.println(
                    "written" + (forever ? "" : ", expires " + java.time.Instant.ofEpochMilli(lease.getExpiration())));
            out.flush();
        }
    }
}
