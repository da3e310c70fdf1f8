package org.gridspace.cli.command.grid;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.access.AccessRules;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.ConnectionOptions;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.client.SpaceClient;
import org.gridspace.disk.TextFileDecoder;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace access SPACE [FILE]}, which shows or replaces the access rules of a space. */
@Command(
        name = "access",
        header = "Show or replace the access rules of a space.",
        description = {
            "Print the access rules of SPACE. If FILE is given, replace the rules with its contents"
                    + " first. Each line contains a member name or `role ROLE`, the rights to grant, and the"
                    + " spaces to which they apply (* for all). Anything that no line allows is denied."
                    + " The rules are enforced only by hosts that have credentials.",
            "Rights: read, write, take, notify, transactions, replicate,"
                    + " submit-jobs, run-jobs, read-jobs, administer, or everything.",
            "Limits: connections, requests, blocked, registrations, entries, bytes, rate. Write"
                    + " them next to the rights, as in `role user entries=100k bytes=256m *`. To limit"
                    + " all members together, use `in all`, as in `in all rate=50k *`."
        })
public final class AccessCommand extends BaseCommand {
    @Mixin
    private ConnectionOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "SPACE", description = "Name of the space.")
    private String space;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "File with the new rules, or - for standard input. Default: leave the rules unchanged.")
    private @Nullable Path file;

    @Override
    public Integer call() throws Exception {
        String next = file == null ? "" : readAndValidate(file);
        try (TrackerLookup grid = network.findTracker(err());
                SpaceClient client = grid.connect(space)) {
            String text = client.queries().access(next).get();
            AccessRules.splitLimits(text).forEach(mistake -> err().println("gridspace access: " + mistake));
            if (client.credentials() == null) {
                err().println("gridspace access: this grid has no credentials, so the rules are"
                        + " not enforced and everyone has full access; to secure the grid, run `gridspace keys init`");
            }
            if (output.json()) {
                Json.print(out(), Json.object("space", space, "text", text));
            } else {
                out().print(text);
                out().flush();
            }
        }
        return ExitCode.DONE.number();
    }

    private String readAndValidate(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw UsageErrors.of(file + " is a directory; name the file with the rules");
        }
        byte[] bytes;
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            bytes = in.readNBytes(4 * WireLimits.ACCESS_CHARS);
        }
        String text = TextFileDecoder.toText(file, bytes);
        AccessRules rules =
                UsageErrors.checking(file.toString(), AccessRules::parseNew).apply(text);
        rules.warnings(space).forEach(doubt -> err().println("gridspace access: " + doubt));
        err().flush();
        return rules.text();
    }
}
