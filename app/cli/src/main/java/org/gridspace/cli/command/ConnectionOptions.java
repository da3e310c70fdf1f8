package org.gridspace.cli.command;

import java.io.PrintWriter;
import org.gridspace.discovery.WaitLimit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Declares the options with which short-lived commands find a tracker, including the connection timeout. */
public class ConnectionOptions extends NetworkOptions {
    @Option(
            names = "--connect-timeout",
            paramLabel = "TIME",
            description = {
                "Duration to wait for the tracker and the space, even if they have not"
                        + " started yet, such as 90s or 5m; the unit is required. Default: 1m if"
                        + " they are slow, 15s if they do not respond at all, and 5s if the"
                        + " connection is refused or the space is unknown."
            })
    private @Nullable String connectTimeout;

    @Override
    public boolean isService() {
        return false;
    }

    /** Finds a tracker. A timeout fails the command with exit code 4. */
    public final TrackerLookup findTracker(PrintWriter err) throws InterruptedException {
        return TrackerLookup.open(network(), limit(), err);
    }

    /** Returns the lookup timeouts. */
    public final WaitLimit limit() {
        String text = connectTimeout;
        return text == null
                ? WaitLimit.standard()
                : WaitLimit.of(UsageErrors.checking("--connect-timeout", WaitLimit::parse)
                        .apply(text));
    }
}
