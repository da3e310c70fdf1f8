package org.gridspace.console.command;

import java.io.PrintWriter;
import org.gridspace.discovery.WaitLimit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the grid is, and how long to wait for it: what every command takes that asks one and ends. */
final class LookupOptions extends NetworkOptions {
    @Option(
            names = "--connect-timeout",
            paramLabel = "TIME",
            description = {
                "How long to wait for the tracker and the space, such as 2m; also for those that are only being started. Default: a minute, "
                        + "or 5 seconds for what plainly isn't there."
            })
    private @Nullable String connectTimeout;

    @Override
    boolean isService() {
        return false;
    }

    /** Finds a tracker; none in time ends the command with 4. */
    GridLookup lookup(PrintWriter err) throws InterruptedException {
        return GridLookup.open(network(), limit(), err);
    }

    /** How long to wait for whom. */
    WaitLimit limit() {
        String text = connectTimeout;
        return text == null
                ? WaitLimit.standard()
                : WaitLimit.of(
                        Misuse.checking("--connect-timeout", WaitLimit::parse).apply(text));
    }
}
