package org.gridspace.cli.command.entry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.jini.core.lease.Lease;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.cli.command.DurationConverter;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.OneSpaceCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.Write;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace write}, which writes an entry to a space without needing its class file. */
@Command(
        name = "write",
        header = "Write an entry to a space.",
        description = {
            "Write one entry of CLASS with the given field values. If the space already knows the class,"
                    + " the fields must match it. Otherwise, the given fields and their types define the class.",
            "With --stdin, write an entry for each line of JSON, in the form that `read --all` prints. With CLASS, a line may consist of the fields alone."
                    + " JSON without types starts a class that takes any fields."
        })
public final class WriteCommand extends OneSpaceCommand {
    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "CLASS",
            description = "Class name of the entry. Optional with --stdin.")
    private @Nullable String named;

    @Parameters(
            index = "2..*",
            paramLabel = "field=[type:]value",
            description = {
                "Value of a field. If the type is omitted, the field's type is used. Omitted fields are null.",
                FieldArgument.TYPES
            })
    private List<String> fields = new ArrayList<>();

    @Option(
            names = "--lease",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            description =
                    "Duration after which the entry expires, such as 90s or 5m. Default: the entry stays until it is taken.")
    private @Nullable Long leaseMillis;

    @Option(
            names = "--after",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Delay before the entry appears, such as 90s or 3d. Its lease starts then. Default: none.")
    private @Nullable Duration after;

    @Option(
            names = "--at",
            paramLabel = "INSTANT",
            description = "Time at which the entry appears, such as 2027-05-01T08:00:00+02:00. Default: now.")
    private @Nullable String at;

    @Option(
            names = "--once",
            paramLabel = "KEY",
            description =
                    "Skip the write if an entry of this class was written with this key. That is no error. Default: off.")
    private @Nullable String key;

    @Option(
            names = "--once-for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Duration for which the space remembers a key, such as 7d. Default: until 1d after the entry is due.")
    private @Nullable Duration window;

    @Option(names = "--stdin", description = "Read the entries as JSON Lines from standard input. Default: off.")
    private boolean readsJson;

    @Option(
            names = "--confirm",
            description =
                    "With --stdin, print a line such as {\"line\":1,\"written\":true} for each entry as soon as the"
                            + " space has stored or skipped it, and no summary. Default: off.")
    private boolean confirms;

    @Option(
            names = "--skip",
            paramLabel = "COUNT",
            description = "With --stdin, omit this many entries at the start, to continue after an error. Default: 0.")
    private long skip;

    @Override
    public Integer call() throws Exception {
        if (leaseMillis != null && leaseMillis < 1) {
            throw UsageErrors.of("--lease " + leaseMillis + ": must be at least 1 ms");
        }
        if (readsJson ? !fields.isEmpty() : named == null) {
            throw UsageErrors.of("specify either CLASS and its fields, or --stdin");
        }
        if (skip < 0) {
            throw UsageErrors.of("--skip " + skip + ": must not be negative");
        }
        if ((confirms || skip > 0) && !readsJson) {
            throw UsageErrors.of((confirms ? "--confirm" : "--skip") + " needs --stdin");
        }
        if (readsJson ? key != null : key == null && window != null) {
            throw UsageErrors.of(
                    readsJson
                            ? "--once would give all lines the same key; give each line its own, as in \"once\":\"A-7\""
                            : "--once-for needs --once");
        }
        WriteTerms terms = UsageErrors.validate(() -> new WriteTerms(
                after,
                at == null ? null : WriteTerms.instant(at),
                key,
                window,
                Duration.ofMillis(leaseMillis == null ? Lease.FOREVER : leaseMillis)));
        return readsJson ? load(terms) : write(Objects.requireNonNull(named), terms);
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    private int load(WriteTerms terms) throws Exception {
        try (GridLookup grid = network.lookup(space, this);
                SpaceClient client = grid.connect(space)) {
            var assembler = new EntryAssembler(() -> grid.connect(space), this::warn, Integer.MAX_VALUE);
            var loader = new EntryLoader(client, assembler, terms, confirms ? out() : null);
            long count = loader.load(System.in, named, skip);
            var counts = loader.skipped() == 0
                    ? Json.object("space", space, "written", count)
                    : Json.object("space", space, "written", count, "skipped", loader.skipped());
            if (!confirms) {
                out().println(output.json() ? Json.text(counts) : loader.summary());
            }
            return ExitCode.DONE.number();
        }
    }

    private int write(String className, WriteTerms terms) throws Exception {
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
            var encoder = new FieldEncoder(client, type);
            PackedEntry entry = pack(encoder, type, values);
            if (UsageErrors.validate(() -> terms.applyTo(entry, Map.of())) instanceof Write write) {
                report(className, SpaceClients.typed(client).write(write));
            } else {
                report(
                        className,
                        FutureAwaiter.await(
                                client.writePacked(entry, terms.lease().toMillis())));
            }
            encoder.warnings().forEach(warning -> err().println("Note: " + warning));
            if (known.named(className).isEmpty()) {
                known.suggestClass(className)
                        .ifPresent(name -> err().println("Note: " + className
                                + " is a new class in this space; a class with" + " a similar name exists: " + name));
            }
            return ExitCode.DONE.number();
        }
    }

    /** Leaves the values without a type to the encoder, which knows the declared types and the ordinals of constants. */
    private static PackedEntry pack(FieldEncoder encoder, EntryType type, List<FieldArgument> values) throws Exception {
        var untyped = new LinkedHashMap<String, @Nullable String>();
        values.stream().filter(field -> !field.isTyped()).forEach(field -> untyped.put(field.name(), field.text()));
        try {
            return encoder.change(FieldArgument.pack(type, values).fields(), untyped);
        } catch (IllegalArgumentException e) {
            throw UsageErrors.of(String.valueOf(e.getMessage()));
        }
    }

    private void report(String className, boolean isWritten) {
        if (output.json()) {
            Json.print(out(), Json.object("space", space, "class", className, "written", isWritten));
        } else {
            out().println(isWritten ? "written" : "skipped, because this key has already been written");
            out().flush();
        }
    }

    private void report(String className, SpaceLease lease) {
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
