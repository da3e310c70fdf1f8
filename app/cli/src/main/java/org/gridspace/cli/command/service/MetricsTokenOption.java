package org.gridspace.cli.command.service;

import java.nio.file.Path;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.webui.http.MetricsToken;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Declares the option {@code --metrics-token}. */
final class MetricsTokenOption {
    @Option(
            names = "--metrics-token",
            paramLabel = "FILE",
            description =
                    "File with a bearer token that allows reading /metrics. Without a token, a scraper needs a"
                            + " member certificate or, in a grid without credentials, must use loopback as a user whom the grid admits. Default: none.")
    private @Nullable Path file;

    /** Validates the file and returns its token, or null if the option is absent. */
    @Nullable
    MetricsToken token() {
        return file == null
                ? null
                : UsageErrors.checking("--metrics-token", name -> MetricsToken.in(Path.of(name)))
                        .apply(file.toAbsolutePath().toString());
    }
}
