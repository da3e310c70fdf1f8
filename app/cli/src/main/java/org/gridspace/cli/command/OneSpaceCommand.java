package org.gridspace.cli.command;

import picocli.CommandLine.Parameters;

/** Base class of the commands whose first argument names the space that they work on. */
public abstract class OneSpaceCommand extends LookupCommand {
    @Parameters(index = "0", paramLabel = "SPACE", description = "Name of the space.")
    public String space;
}
