package org.gridspace.cli.command;

import org.gridspace.admin.job.JobAdvisor;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** Declares the options of the commands that inspect a grid, which may also be one that a program has started for itself. */
public final class LookupOptions extends ConnectionOptions {
    @Mixin
    private LocalGridOptions local;

    /** Finds the one grid that a command works on, given the space that it names, if any. */
    public GridLookup lookup(@Nullable String space, BaseCommand command) throws Exception {
        LocalGridLookup chosen = local.finder(this, limit(), command).localGrid(space);
        return chosen == null ? findTracker(command.err()) : chosen;
    }

    /** Reads the jobs of all grids that the options allow, in one space or in all. */
    public JobSearch jobs(@Nullable String space, JobAdvisor advisor, BaseCommand command) throws Exception {
        return local.finder(this, limit(), command).jobs(space, advisor);
    }
}
