package org.gridspace.cli.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.TimelineAdvisor;
import org.gridspace.admin.timeline.ResidentList;
import org.gridspace.client.RemoteSpace;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/** Collects the jobs of several grids, and keeps the lookups of these grids open. Confined to one thread. */
public final class JobSearch implements AutoCloseable {
    private final @Nullable String space;
    private final JobAdvisor advisor;
    private final Consumer<String> warnings;
    private final List<GridLookup> grids = new ArrayList<>();
    private final Map<UUID, GridLookup> gridsByJob = new HashMap<>();
    private JobListing listing = new JobListing(List.of());

    /** Creates a search in the spaces of one name, or in all spaces if {@code space} is null. */
    JobSearch(@Nullable String space, JobAdvisor advisor, Consumer<String> warnings) {
        this.space = space;
        this.advisor = advisor;
        this.warnings = warnings;
    }

    /** Reads the jobs of a grid. Its lookup is closed with this search, or at once if reading fails. */
    void add(GridLookup grid) throws Exception {
        add(grid, warnings);
    }

    private void add(GridLookup grid, Consumer<String> gridWarnings) throws Exception {
        try {
            JobListing gridJobs = JobListing.in(grid, space, gridWarnings, advisor);
            gridJobs.all().forEach(job -> gridsByJob.put(job.job(), grid));
            listing = listing.and(gridJobs);
            grids.add(grid);
        } finally {
            if (!grids.contains(grid)) {
                grid.close();
            }
        }
    }

    /** Reads the jobs of a local grid, or warns that it cannot. */
    @SuppressWarnings("checkstyle:IllegalCatch") // a program may end at any moment, which must not hide other grids
    void addLocal(LocalGridLookup grid) {
        try {
            add(grid, text -> warnings.accept("local grid " + grid + ": " + text));
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            skip("the local grid " + grid, e);
        }
    }

    /** Warns that the jobs of a grid cannot be read. */
    void skip(String grid, Exception cause) {
        warnings.accept("the jobs of " + grid + " are missing: "
                + (cause instanceof IOException ? "its space does not answer" : cause.getMessage()));
        listing = listing.and(new JobListing(List.of(), false));
    }

    /** Returns the commands for the space of a listed job. */
    public CommandHints commandsFor(JobSummary job) {
        return new CommandHints(
                job.space(),
                Objects.requireNonNull(gridsByJob.get(job.job()))
                        .consoleSpaces()
                        .commandOptions());
    }

    /** Returns the jobs of all grids. */
    public JobListing listing() {
        return listing;
    }

    /** Returns the job that the user has named, and says which grid it is in, unless that is the standing grid. */
    public JobSummary choose(String typed) {
        JobSummary chosen = listing.named(typed);
        localGridOf(chosen).ifPresent(this::announce);
        return chosen;
    }

    /** Says which local grids have been read, and whether they are the only ones. */
    public void announceLocalGrids() {
        List<GridLookup> local =
                grids.stream().filter(LocalGridLookup.class::isInstance).toList();
        local.forEach(
                local.size() == grids.size()
                        ? this::announce
                        : grid -> warnings.accept("also using the local grid " + grid));
    }

    private void announce(GridLookup local) {
        warnings.accept("using the local grid " + local);
    }

    /** Returns the space of a listed job. */
    public RemoteSpace spaceOf(JobSummary job) throws InterruptedException {
        return Objects.requireNonNull(gridsByJob.get(job.job()))
                .awaitSpace(job.space())
                .proxy();
    }

    /** Returns the residents of a listed job. Returns empty if it has none, or with a warning if they cannot be read. */
    public Optional<ResidentList> residentsOf(JobSummary job) throws InterruptedException {
        if (!job.isOpen()) {
            return Optional.empty();
        }
        try {
            return Optional.of(ResidentList.read(spaceOf(job), TimelineAdvisor.facts(job)))
                    .filter(residents -> residents.total() > 0);
        } catch (GridException e) {
            warnings.accept("any residents of the job " + job.name() + " are missing: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the grid of a listed job, unless that is the standing grid. */
    public Optional<LocalGridLookup> localGridOf(JobSummary job) {
        return gridsByJob.get(job.job()) instanceof LocalGridLookup local ? Optional.of(local) : Optional.empty();
    }

    @Override
    public void close() {
        grids.forEach(GridLookup::close);
    }
}
