package org.gridspace.cli.command;

import picocli.CommandLine.Mixin;

/** Base class of the commands that look up a standing or local grid, and print their result as text or JSON. */
public abstract class LookupCommand extends BaseCommand {
    @Mixin
    public LookupOptions network;

    @Mixin
    public OutputOptions output;
}
