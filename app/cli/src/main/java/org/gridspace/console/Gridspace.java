package org.gridspace.console;

import org.gridspace.cli.GridspaceCommand;

/** The main class of the command line. Scripts and other releases start it by this name. */
public final class Gridspace {
    private Gridspace() {}

    /** Runs {@link GridspaceCommand#main}. */
    public static void main(String[] args) {
        GridspaceCommand.main(args);
    }
}
