package org.gridspace.cli.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobInspector;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.SpaceJobs;
import org.gridspace.admin.job.TimelineAdvisor;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.admin.timeline.FailureList;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.SpellingSuggester;
import org.gridspace.common.Texts;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.jspecify.annotations.Nullable;

/** Holds a snapshot of the jobs of a grid, oldest first, and finds a job by name or ID prefix. Immutable. */
public final class JobListing {
    private static final int SHORT_ID_LENGTH = 8;
    private static final int MAX_ADVISED = 40;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final List<JobSummary> lines;

    /** Whether every space that may have jobs has answered. */
    private final boolean isComplete;

    public JobListing(List<JobSummary> lines) {
        this(lines, true);
    }

    public JobListing(List<JobSummary> lines, boolean isComplete) {
        this.lines = List.copyOf(lines);
        this.isComplete = isComplete;
    }

    /**
     * Reads the jobs of one space, or of all spaces if {@code space} is null, with advice for the first open jobs of
     * each. Warns of the spaces that do not answer.
     */
    static JobListing in(GridLookup grid, @Nullable String space, Consumer<String> warnings, JobAdvisor advisor)
            throws Exception {
        List<GridWorker> workers = grid.workers().stream()
                .map(worker -> GridWorker.of(worker.info()))
                .toList();
        Set<String> silent = new TreeSet<>();
        List<FoundSpace> spaces = space == null ? answeringSpaces(grid, silent) : List.of(grid.awaitSpace(space));
        silent.forEach(name -> warnings.accept("the space " + Texts.cleaned(name, DeathCertificate.MAX_LINE)
                + " is registered, but does not answer, so its jobs are missing"));
        String options = grid.consoleSpaces().commandOptions();
        List<SpaceJobs> read = new ArrayList<>();
        for (FoundSpace found : spaces) {
            read.add(read(found, options));
        }
        List<JobSummary> lines = new ArrayList<>();
        for (int i = 0; i < read.size(); i++) {
            int advised = 0;
            for (JobSummary job : read.get(i).summaries(workers, read)) {
                boolean isAdvised = job.isOpen() && advised++ < MAX_ADVISED;
                lines.add(isAdvised ? withAdvice(job, advisor, spaces.get(i), options) : job);
            }
        }
        return new JobListing(lines, silent.isEmpty());
    }

    /** Returns the spaces to read, and adds the names of those that may have jobs but do not answer to {@code silent}. */
    private static List<FoundSpace> answeringSpaces(GridLookup grid, Set<String> silent) throws InterruptedException {
        List<FoundSpace> spaces = new ArrayList<>(grid.spaces());
        SpaceDirectory directory = grid.consoleSpaces();
        Set<String> unwatched = directory.unwatched();
        spaces.removeIf(found -> unwatched.contains(found.address().name()));
        spaces.forEach(found -> silent.add(found.address().name()));
        spaces.removeIf(found -> !found.isAlive(PROBE_TIMEOUT));
        spaces.forEach(
                found -> silent.remove(found.address().name())); // a restarted space is registered twice for a while
        silent.removeAll(directory.idle());
        return spaces;
    }

    private static JobSummary withAdvice(JobSummary job, JobAdvisor advisor, FoundSpace space, String options) {
        try {
            return job.withAdvice(advisor.advise(job, space.proxy(), new CommandHints(job.space(), options)));
        } catch (GridException e) { // a job is worth listing without its advice
            return job;
        }
    }

    /** Returns one line for each cause of a job's failures, which names the first tasks or elements. */
    public static List<String> failuresOf(JobSummary job, JobSearch search) throws InterruptedException {
        try {
            return job.work().failed() <= 0
                    ? List.of()
                    : FailureList.linesOf(search.spaceOf(job), TimelineAdvisor.facts(job));
        } catch (GridException e) { // a job is worth showing without them
            return List.of();
        }
    }

    private static SpaceJobs read(FoundSpace space, String options) throws Exception {
        try {
            var commands = new CommandHints(space.address().name(), options);
            return new JobInspector().read(space.proxy().client(), commands, System.currentTimeMillis());
        } catch (TimeoutException e) {
            throw new GridUnavailable(
                    "the space " + space.address().name() + " is not responding; run `gridspace doctor`", e);
        }
    }

    /**
     * Checks that the absence of a job from this listing means that there is no such job.
     *
     * @throws GridUnavailable if a space has not answered
     */
    public void requireComplete() {
        if (!isComplete) {
            throw new GridUnavailable(
                    "the result is unknown, because not every space answers; try again, or run `gridspace doctor`");
        }
    }

    /** Returns the jobs of this listing, followed by those of another. */
    JobListing and(JobListing other) {
        return new JobListing(
                Stream.concat(lines.stream(), other.lines.stream()).toList(), isComplete && other.isComplete);
    }

    /** Returns all jobs. */
    public List<JobSummary> all() {
        return lines;
    }

    /** Returns the shortest prefix of the job's ID, at least eight characters long, that no other job shares. */
    public String shortId(JobSummary job) {
        String id = hex(job);
        int length = SHORT_ID_LENGTH;
        while (length < id.length() && isShared(id.substring(0, length), job)) {
            length++;
        }
        return id.substring(0, length);
    }

    private boolean isShared(String start, JobSummary job) {
        return lines.stream()
                .anyMatch(other -> !other.job().equals(job.job()) && hex(other).startsWith(start));
    }

    private static String hex(JobSummary job) {
        return job.job().toString().replace("-", "");
    }

    /**
     * Returns the job with the given name or ID prefix. If several jobs have the name, returns the running one, or else
     * the latest.
     *
     * @throws CommandFailedException with exit code 1 if no job matches, or 2 if the match is ambiguous
     * @throws GridUnavailable if no job matches, and a space has not answered
     */
    JobSummary named(String typed) {
        String start = typed.toLowerCase(Locale.ROOT).replace("-", "");
        Predicate<JobSummary> isNamed = job -> job.name().equals(JobInspector.shown(typed));
        return only(typed, isNamed.and(JobSummary::isOpen))
                .or(() -> lines.stream().filter(isNamed).min(Comparator.comparingLong(JobSummary::ageMillis)))
                .or(() -> only(typed, job -> !start.isEmpty() && hex(job).startsWith(start)))
                .orElseThrow(() -> {
                    requireComplete();
                    return new CommandFailedException(ExitCode.FAILED, "job '" + typed + "' not found" + hint(typed));
                });
    }

    private Optional<JobSummary> only(String typed, Predicate<JobSummary> meant) {
        List<JobSummary> found = lines.stream().filter(meant).toList();
        if (found.size() > 1) {
            throw UsageErrors.of("several jobs match '" + typed + "'; use one of these IDs: "
                    + found.stream().map(this::origin).collect(Collectors.joining(", ")));
        }
        return found.stream().findFirst();
    }

    private String origin(JobSummary job) {
        return shortId(job) + (job.client().isEmpty() ? "" : " (from " + job.client() + ")");
    }

    private String hint(String typed) {
        List<String> names = lines.stream()
                .map(JobSummary::name)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return SpellingSuggester.nearest(typed, names)
                .map(nearest -> "; did you mean '" + nearest + "'?")
                .orElse("; run `gridspace jobs --all` for a list");
    }
}
