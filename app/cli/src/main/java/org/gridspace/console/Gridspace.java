package org.gridspace.console;

import org.gridspace.cli.GridspaceCommand;

/** The main class of the command line. A node of the previous release starts the nodes of further grids by this name. */
public final class Gridspace {
    private Gridspace() {}

    /** Runs {@link GridspaceCommand#main}. */
    public static void main(String[] args) {
        GridspaceCommand.main(args);
    }
}
