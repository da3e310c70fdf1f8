package org.gridspace.console.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.client.SpaceClient;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.disk.SavedText;
import org.gridspace.keys.Keys;
import org.gridspace.server.access.AccessRules;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gridspace access SPACE [FILE]}: who may do what. */
@Command(
        name = "access",
        mixinStandardHelpOptions = true,
        header = "Shows or replaces who may do what in a space.",
        description = {
            "Prints the text that SPACE keeps; with FILE, replaces it first. Each line is a member's name or `role ROLE`, its rights, and "
                    + "the spaces where they hold, or *. What no line allows is refused. It holds for hosts with keys.",
            "Rights: read write take notify transactions replicate submit-jobs run-jobs administer, or everything.",
            "Limits stand beside them, as in `role user entries=100k bytes=256m *` or `in all rate=50k *`: connections requests blocked registrations entries bytes rate."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class AccessCommand extends GridCommand {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "SPACE", description = "The space's name.")
    private String space;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "The new text; - for standard input.")
    private @Nullable Path file;

    @Override
    public Integer call() throws Exception {
        String next = file == null ? "" : checked(file);
        try (GridLookup grid = network.lookup(err());
                SpaceClient client = grid.connect(space)) {
            String text = client.onlooker().access(next).get();
            if (Keys.ofProcess() == null) {
                err().println("gridspace access: this grid has no keys, so everybody may do everything until it has");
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

    private String checked(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            bytes = in.readNBytes(4 * WireLimits.ACCESS_CHARS);
        }
        String text = SavedText.of(bytes);
        AccessRules rules = Misuse.checking(file.toString(), AccessRules::parse).apply(text);
        rules.doubts(space).forEach(doubt -> err().println("gridspace access: " + doubt));
        err().flush();
        return rules.text();
    }
}
