package org.gridspace.cli.command.job;

import org.gridspace.cli.command.LookupCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of the commands whose first argument names the job that they work on. */
abstract class OneJobCommand extends LookupCommand {
    @Parameters(index = "0", paramLabel = "JOB", description = "Name of the job, or a prefix of its ID.")
    String job;

    @Option(
            names = "--space",
            paramLabel = "NAME",
            description = "Name of the space in which to look for the job. Default: all spaces.")
    @Nullable
    String space;
}
