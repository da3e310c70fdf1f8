package org.gridspace.cli.command;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.local.registry.LocalGridRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the standing grid, which trackers list, and the local grids that this user's programs have started for
 * themselves. Local grids count only if no option names another grid or space. Confined to one thread.
 */
public final class GridFinder {
    /** Time to wait for a tracker's first sign of life while a local grid is running. */
    private static final Duration BRIEF = Duration.ofMillis(1_500);

    private final NetworkOptions network;
    private final WaitLimit limit;
    private final @Nullable String selected;
    private final BaseCommand command;

    /** Creates a finder for a command, given its value of {@code --local}. */
    GridFinder(NetworkOptions network, WaitLimit limit, @Nullable String selected, BaseCommand command) {
        this.network = network;
        this.limit = limit;
        this.selected = selected;
        this.command = command;
    }

    /** Returns the local grid for a command that needs one grid, or null if the command must use the standing grid. */
    @Nullable
    public LocalGridLookup localGrid(@Nullable String space) throws Exception {
        if (selected != null) {
            return named(selected);
        }
        List<LocalGridLookup> grids = candidates(space);
        if (grids.isEmpty()) {
            return null;
        } else if (prefersStandingGrid(space)) {
            command.warn("using the standing grid; for a grid of one of your programs, add " + choices(grids));
            return null;
        }
        LocalGridLookup chosen = only(grids);
        command.warn("using the local grid " + chosen);
        return chosen;
    }

    private boolean prefersStandingGrid(@Nullable String space) throws InterruptedException {
        boolean isExpected = network.expectsGrid();
        if (isExpected && space == null) {
            return true;
        }
        try (TrackerLookup standing = standing(isExpected)) {
            return has(standing, space);
        } catch (GridUnavailable | PolicyDenied e) {
            return isExpected;
        }
    }

    /** Reads the jobs of the standing grid and of the local grids. */
    JobSearch jobs(@Nullable String space, JobAdvisor advisor) throws Exception {
        var search = new JobSearch(space, advisor, command::warn);
        List<LocalGridLookup> grids = selected == null ? candidates(space) : List.of(named(selected));
        if (grids.isEmpty()) {
            search.add(standing(true));
        } else if (selected == null) {
            addStandingGrid(search, space);
        }
        grids.forEach(search::addLocal);
        return search;
    }

    private void addStandingGrid(JobSearch search, @Nullable String space) throws Exception {
        boolean isExpected = true;
        try {
            isExpected = network.expectsGrid();
            TrackerLookup standing = standing(NodeCard.find().isPresent());
            isExpected = true;
            if (has(standing, space)) {
                search.add(standing);
            } else {
                standing.close();
            }
        } catch (GridUnavailable | PolicyDenied e) {
            if (isExpected) {
                search.skip("the standing grid", e);
            }
        }
    }

    /** Finds a tracker. A time limit that the user has set always applies. */
    private TrackerLookup standing(boolean isPatient) throws InterruptedException {
        boolean isBrief = !isPatient && !limit.absent().equals(limit.longest());
        return TrackerLookup.open(
                network.network(), isBrief ? new WaitLimit(limit.longest(), BRIEF, BRIEF) : limit, command.err());
    }

    private static boolean has(GridLookup grid, @Nullable String space) throws InterruptedException {
        return space == null
                || grid.spaces().stream()
                        .anyMatch(found -> found.address().name().equals(space));
    }

    private List<LocalGridLookup> candidates(@Nullable String space) {
        return network.isSpecified()
                ? List.of()
                : running(local -> space == null || local.grid().space().name().equals(space));
    }

    private static List<LocalGridLookup> running(Predicate<LocalGridLookup> filter) {
        return LocalGridRegistry.ofThisUser().running().stream()
                .map(LocalGridLookup::new)
                .filter(filter)
                .toList();
    }

    private LocalGridLookup named(String typed) {
        List<LocalGridLookup> matches = running(local -> local.id().equals(typed)
                || Long.toString(local.grid().process()).equals(typed));
        if (!matches.isEmpty()) {
            return only(matches);
        }
        List<LocalGridLookup> all = running(any -> true);
        if (all.isEmpty()) {
            throw new GridUnavailable("--local " + typed + ": none of your programs runs a grid on this machine");
        }
        try (var search = new JobSearch(null, JobAdvisor.NONE, command::warn)) {
            all.forEach(search::addLocal);
            return search.localGridOf(search.listing().named(typed)).orElseThrow();
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "--local " + typed + " selects no single grid; use " + choices(all), e);
        }
    }

    private static LocalGridLookup only(List<LocalGridLookup> grids) {
        if (grids.size() > 1) {
            throw UsageErrors.of("your programs run several grids; select one with " + choices(grids));
        }
        return grids.get(0);
    }

    private static String choices(List<LocalGridLookup> grids) {
        return grids.stream().map(grid -> "--local " + grid).collect(Collectors.joining(" or "));
    }
}
