package org.gridspace.console.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.outcome.Suggestion;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.viewer.sight.GridWorker;
import org.gridspace.viewer.sight.JobLine;
import org.gridspace.viewer.sight.JobSight;
import org.jspecify.annotations.Nullable;

/** The jobs of a grid at one moment, the oldest first, and how people name them. Immutable. */
final class GridJobs {
    private static final int SHORT = 8;
    private static final Duration PROBE = Duration.ofSeconds(2);

    private final List<JobLine> lines;

    GridJobs(List<JobLine> lines) {
        this.lines = List.copyOf(lines);
    }

    /** Those of one space, or of all that answer. */
    static GridJobs in(GridLookup grid, @Nullable String space) throws Exception {
        List<GridWorker> workers = grid.workers().stream()
                .map(worker ->
                        GridWorker.of(worker.info().address(), worker.info().attributes()))
                .toList();
        List<FoundSpace> spaces = space == null
                ? grid.spaces().stream().filter(found -> found.isAlive(PROBE)).toList()
                : List.of(grid.awaitSpace(space));
        List<JobLine> lines = new ArrayList<>();
        for (FoundSpace found : spaces) {
            lines.addAll(new JobSight(found.address(), workers).lines(System.currentTimeMillis()));
        }
        return new GridJobs(lines);
    }

    /** All of them. */
    List<JobLine> all() {
        return lines;
    }

    /** As much of its identity as tells it from the others. */
    String shortId(JobLine job) {
        String id = hex(job);
        int length = SHORT;
        while (length < id.length() && isShared(id.substring(0, length), job)) {
            length++;
        }
        return id.substring(0, length);
    }

    private boolean isShared(String start, JobLine job) {
        return lines.stream()
                .anyMatch(other -> !other.job().equals(job.job()) && hex(other).startsWith(start));
    }

    private static String hex(JobLine job) {
        return job.job().toString().replace("-", "");
    }

    /**
     * The job that somebody means by its name, or by the beginning of its identity: of several of that name the one that is going on, or else the latest.
     *
     * @throws CommandFailed with 1 if there's none, with 2 if there are several
     */
    JobLine named(String typed) {
        String start = typed.toLowerCase(Locale.ROOT).replace("-", "");
        Predicate<JobLine> isNamed = job -> job.name().equals(JobSight.shown(typed));
        return only(typed, isNamed.and(JobLine::isOpen))
                .or(() -> lines.stream().filter(isNamed).min(Comparator.comparingLong(JobLine::ageMillis)))
                .or(() -> only(typed, job -> !start.isEmpty() && hex(job).startsWith(start)))
                .orElseThrow(() -> new CommandFailed(ExitCode.FAILED, "no job '" + typed + "' is known" + hint(typed)));
    }

    private Optional<JobLine> only(String typed, Predicate<JobLine> meant) {
        List<JobLine> found = lines.stream().filter(meant).toList();
        if (found.size() > 1) {
            throw Misuse.of("several jobs are called '" + typed + "': "
                    + found.stream().map(this::shortId).collect(Collectors.joining(", ")));
        }
        return found.stream().findFirst();
    }

    private String hint(String typed) {
        List<String> names = lines.stream()
                .map(JobLine::name)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return Suggestion.nearest(typed, names)
                .map(nearest -> "; did you mean '" + nearest + "'?")
                .orElse("; `gridspace jobs --all` lists them");
    }
}
