package org.gridspace.cli.command;

import org.gridspace.discovery.WaitLimit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Declares the option that selects one of the grids that this user's programs have started for themselves. */
public final class LocalGridOptions {
    @Option(
            names = "--local",
            paramLabel = "GRID",
            description = "Use a grid that one of your programs on this machine has started, by its ID, the program's"
                    + " process ID, or one of its jobs. Default: commands for jobs search all such grids, and other"
                    + " commands use the only one if there is no other grid.")
    private @Nullable String selected;

    /** Returns the search for grids that this option and the given ones describe. */
    public GridFinder finder(NetworkOptions network, WaitLimit limit, BaseCommand command) {
        if (selected != null && network.isSpecified()) {
            throw UsageErrors.of("--local cannot be combined with options that select another grid");
        }
        return new GridFinder(network, limit, selected, command);
    }
}
