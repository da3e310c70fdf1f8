package org.gridspace.cli.command;

import picocli.CommandLine.Option;

/** Declares the option that selects the output format. */
public final class OutputOptions {
    @Option(names = "--json", description = "Print the result as JSON. Default: off.")
    private boolean json;

    /** Returns whether results are printed as JSON. */
    public boolean json() {
        return json;
    }
}
