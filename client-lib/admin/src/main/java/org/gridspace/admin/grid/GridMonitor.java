package org.gridspace.admin.grid;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.grid.MonitoredSpace.State;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.SpaceJobs;
import org.gridspace.admin.job.WorkerRoster;
import org.gridspace.admin.job.WorkerSummary;
import org.gridspace.admin.session.SpaceSessions;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.admin.space.SpaceDirectory.Registration;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridSearch;
import org.jspecify.annotations.Nullable;

/**
 * Provides one view of a whole grid to all who look at it. The view is refreshed on demand, at most once a second. The
 * tracker and each space are queried on threads of their own, and whatever does not answer in time is shown as a
 * problem. A space that has disappeared stays in the view until it returns or is {@linkplain #forget forgotten}.
 * Thread-safe.
 */
public final class GridMonitor implements AutoCloseable {
    /** The time for which a worker stays in the view after it has gone. */
    public static final long GONE_KEPT_MILLIS = WorkerRoster.GONE_KEPT_MILLIS;

    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(GridMonitor.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** The lifetime of a view. It is just under a second, so that a page that asks once a second gets each view. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(950);

    /** The multiple of the patience for which a space with a pending answer is shown as loading. */
    private static final int LATE_FACTOR = 5;

    /**
     * The multiple of the patience that a view waits in addition for a space without a recent answer. A page reports a
     * silent console after eight seconds, and Prometheus gives up after ten.
     */
    private static final int LOADING_FACTOR = 2;

    private static final long SLOW_TRACKER_MILLIS = 5_000;
    private static final long EVICTION_MILLIS = 3_600_000;
    private static final long UNWATCHED_EVICTION_MILLIS = 60_000;

    /** The ages at which known and other spaces are polled while nobody looks. They allow for an inexact timer. */
    private static final long KNOWN_POLL_MILLIS = 5_000;

    private static final long OTHER_POLL_MILLIS = 55_000;

    private static final Comparator<JobSummary> JOB_ORDER = Comparator.comparing((JobSummary job) -> !job.isOpen())
            .thenComparingLong(job -> job.isOpen() ? -job.ageMillis() : job.endedMillis());

    private final SpaceDirectory directory;
    private final KnownSpaces known;
    private final JobAdvisor advisor;
    private final Duration patience;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("gridspace-monitor"));
    private final SingleFlight listing = new SingleFlight(threads);
    private final SingleFlight remembering = new SingleFlight(threads);
    private final Map<String, MonitoredSpace> spaces = new ConcurrentHashMap<>();
    private final WorkerRoster roster = new WorkerRoster();
    private volatile @Nullable Listing listed;
    private @Nullable CompletableFuture<GridOverview> latest; // guarded by this, as is the next field
    private long refreshedNanos;

    /** The latest listing from the trackers. */
    private record Listing(
            Set<String> spaces,
            Map<String, Registration> registrations,
            Set<String> unwatched,
            List<GridWorker> workers,
            boolean isCurrent) {}

    /** Creates a monitor that waits two seconds for the answers that make up a view, or six for first answers. */
    public GridMonitor(SpaceDirectory directory, JobAdvisor advisor) {
        this(directory, advisor, PATIENCE);
    }

    /** Creates a monitor with the usual patience that also reports the spaces which an earlier monitor has known. */
    public GridMonitor(SpaceDirectory directory, JobAdvisor advisor, KnownSpaces known) {
        this(directory, advisor, PATIENCE, known);
    }

    /** Creates a monitor that waits for the given time for answers, and three times as long for first answers. */
    public GridMonitor(SpaceDirectory directory, JobAdvisor advisor, Duration patience) {
        this(directory, advisor, patience, KnownSpaces.inMemory());
    }

    private GridMonitor(SpaceDirectory directory, JobAdvisor advisor, Duration patience, KnownSpaces known) {
        this.known = known;
        this.directory = directory;
        this.advisor = advisor;
        this.patience = patience;
    }

    /** Returns the current view, and blocks while it is being refreshed. */
    public GridOverview view() {
        return viewAsync().join();
    }

    /** Returns the current view, which is complete as soon as it has been refreshed. */
    public synchronized CompletableFuture<GridOverview> viewAsync() {
        CompletableFuture<GridOverview> view = latest;
        if (view == null || view.isDone() && System.nanoTime() - refreshedNanos >= FRESH_NANOS) {
            refreshedNanos = System.nanoTime();
            view = CompletableFuture.supplyAsync(this::refresh, threads);
            latest = view;
        }
        return view.copy();
    }

    /** Returns the last poll of a space, if there has been one. */
    public Optional<SpaceOverview> overview(String space) {
        return Optional.ofNullable(spaces.get(space))
                .map(monitored -> monitored.poller().overview());
    }

    /** Returns the poller of a space, which everything that shows the space shares. */
    public SpacePoller poller(String space) {
        return monitored(space).poller();
    }

    /** Returns a job of the view with its advice, which the view has only for open and recent jobs. May block. */
    public JobSummary withAdvice(JobSummary job) {
        return monitored(job.space()).advisedOnRequest(job);
    }

    private MonitoredSpace monitored(String space) {
        return spaces.computeIfAbsent(space, name -> {
            var poller = new SpacePoller(name, directory);
            known.named(name).ifPresent(before -> poller.rights().assume(before.rules()));
            return new MonitoredSpace(poller, advisor, threads, LATE_FACTOR * patience.toMillis());
        });
    }

    private GridOverview refresh() {
        long deadline = System.nanoTime() + patience.toNanos();
        long late = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SLOW_TRACKER_MILLIS - listing.runningMillis());
        boolean isTrackerSlow = listing.runningMillis() > SLOW_TRACKER_MILLIS;
        CompletableFuture<?> lookup = listing.start(this::list);
        if (!isTrackerSlow) { // leave time for the spaces that are already known
            await(Stream.of(lookup), listed == null ? Math.max(deadline, late) : deadline - patience.toNanos() / 2);
        }
        Listing grid = listed;
        if (grid == null) {
            return new GridOverview(
                    System.currentTimeMillis(), List.of(GridProblems.NO_TRACKER), List.of(), List.of(), List.of());
        }
        List<MonitoredSpace> shown = shown(grid);
        List<CompletableFuture<?>> polls = shown.stream()
                .<CompletableFuture<?>>map(space -> poll(space, grid))
                .toList();
        await(polls.stream(), deadline);
        if (shown.stream().anyMatch(space -> space.state().isLoading())) {
            deadline += LOADING_FACTOR * patience.toNanos();
            await(polls.stream(), deadline);
        }
        List<State> states = shown.stream()
                .filter(GridMonitor::exists)
                .map(MonitoredSpace::state)
                .toList();
        boolean hasTracker = grid.isCurrent && !isTrackerSlow && !lookup.isCompletedExceptionally();
        return compose(grid, states, hasTracker, deadline);
    }

    private void list() {
        listed = new Listing(
                Set.copyOf(directory.names()),
                directory.registrations().stream()
                        .collect(Collectors.toMap(Registration::name, space -> space, (first, rival) -> first)),
                directory.unwatched(),
                directory.workers(),
                directory.isCurrent());
    }

    /** Returns the listed spaces that are watched, and the known ones that have not been destroyed. */
    private List<MonitoredSpace> shown(Listing grid) {
        spaces.forEach((name, space) -> {
            if (space.poller().isDestroyed()) {
                forget(name);
                Optional.ofNullable(grid.registrations.get(name))
                        .ifPresent(next -> space.poller().follow(next.id()));
            }
        });
        var names = new TreeSet<>(grid.spaces);
        names.removeAll(grid.unwatched);
        names.addAll(known.names());
        return names.stream().map(this::monitored).filter(GridMonitor::exists).toList();
    }

    /** A destroyed space stays registered for a moment. */
    private static boolean exists(MonitoredSpace space) {
        return !space.poller().isDestroyed();
    }

    private CompletableFuture<?> poll(MonitoredSpace space, Listing grid) {
        return space.poll(poller -> remember(poller, grid.registrations.get(poller.name())));
    }

    /** Remembers a space that has answered. The space that each node has is worth it only if it is in use. */
    private void remember(SpacePoller poller, @Nullable Registration space) {
        SpaceOverview last = poller.overview();
        SpaceJobs jobs = poller.jobs();
        if (space == null || last == null || last.awayMillis() > 0 || GridSearch.isTemporary(space.name())) {
            return;
        } else if (!space.isDeliberate()
                && last.queues().isEmpty()
                && (jobs == null || !jobs.hasOpenJobs())
                && !(space.isDurable() && known.named(space.name()).isPresent())) {
            known.remove(space.name());
            return;
        }
        try {
            known.add(new KnownSpaces.Space(
                    space.name(), space.id(), space.isDurable(), poller.rights().recentText()));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot remember the space " + space.name() + "; trying again at the next poll", e);
        }
    }

    /** Returns the names of the spaces that stay in the view even if no tracker lists them. */
    public List<String> knownNames() {
        return known.names();
    }

    /** Stops reporting a space that is no longer registered, until it returns. */
    public void forget(String name) {
        known.remove(name);
    }

    private GridOverview compose(Listing grid, List<State> states, boolean hasTracker, long deadline) {
        List<GridWorker> registered = grid.workers;
        List<SpaceJobs> current = states.stream()
                .filter(state -> state.awayMillis() == 0)
                .flatMap(state -> Stream.ofNullable(state.jobs()))
                .toList();
        long now = System.currentTimeMillis();
        roster.update(registered, current.stream().map(SpaceJobs::sessions).toList(), now);
        Map<State, List<JobSummary>> explained = new LinkedHashMap<>();
        for (State state : states) {
            SpaceJobs jobs = state.jobs();
            explained.put(state, jobs == null ? List.of() : jobs.summaries(registered, current));
        }
        await(
                explained.entrySet().stream()
                        .filter(each -> each.getKey().awayMillis() == 0)
                        .map(each -> each.getKey().space().advise(each.getValue())),
                deadline);
        List<Finding> problems = new ArrayList<>(directory.problems());
        List<GridOverview.Space> places = new ArrayList<>();
        List<JobSummary> jobs = new ArrayList<>();
        explained.forEach((state, plain) -> {
            List<JobSummary> spaceJobs = plain.stream()
                    .map(job -> state.awayMillis() > 0 && !state.isLoading() && job.isOpen()
                            ? job.inUnreachableSpace()
                            : state.space().advised(job))
                    .toList();
            places.add(state.summary(
                    (int) spaceJobs.stream().filter(JobSummary::isOpen).count(),
                    grid.spaces.contains(state.space().poller().name())));
            problems.addAll(MonitoredSpace.problems(state, spaceJobs));
            jobs.addAll(spaceJobs);
        });
        var unpolled = new TreeSet<>(grid.unwatched);
        places.forEach(space -> unpolled.remove(space.name()));
        unpolled.forEach(
                name -> places.add(GridOverview.Space.withoutFigures(name, 0, GridOverview.Space.NOT_POLLED, false)));
        long missing = places.stream().filter(GridOverview.Space::missing).count();
        List<WorkerSummary> workers = roster.summaries(current, current.size() + missing == states.size(), now);
        problems.addAll(0, GridProblems.ofWorkers(workers, jobs.stream().anyMatch(JobSummary::isOpen)));
        if (!hasTracker) {
            problems.add(GridProblems.NO_TRACKER);
        }
        problems.sort(Comparator.comparingInt(Finding::rank));
        jobs.sort(JOB_ORDER);
        return new GridOverview(now, problems, places, jobs, workers);
    }

    /** Starts the given queries and waits for them until the deadline. Those that take longer continue. */
    private static void await(Stream<CompletableFuture<?>> queries, long deadlineNanos) {
        try {
            CompletableFuture.allOf(queries.toArray(CompletableFuture[]::new))
                    .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "A part of the grid has not answered in time, and is shown as a problem", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Polls the spaces and notes which workers have gone while nobody is looking, so that outages and charts have no
     * gaps. Disconnects from spaces that have left the view. Call it every ten seconds. Does not block.
     */
    public void watch() {
        remembering.start(() -> {
            Set<String> unwatched = directory.unwatched();
            spaces.values()
                    .removeIf(space -> space.poller()
                            .closeIfUnused(
                                    unwatched.contains(space.poller().name())
                                            ? UNWATCHED_EVICTION_MILLIS
                                            : EVICTION_MILLIS));
            if (isLookedAt()) {
                return;
            }
            listing.start(this::list).join();
            Listing grid = Objects.requireNonNull(listed);
            Set<String> expected = Set.copyOf(known.names());
            for (MonitoredSpace space : shown(grid)) {
                SpacePoller poller = space.poller();
                long dueMillis = expected.contains(poller.name()) ? KNOWN_POLL_MILLIS : OTHER_POLL_MILLIS;
                if (poller.overview() == null || poller.ageMillis() >= dueMillis) {
                    var unused = poll(space, grid);
                }
            }
            List<SpaceSessions> sessions = spaces.values().stream()
                    .flatMap(space -> Stream.ofNullable(space.poller().sessions()))
                    .toList();
            roster.update(grid.workers, sessions, System.currentTimeMillis());
        });
    }

    private synchronized boolean isLookedAt() {
        return latest != null && System.nanoTime() - refreshedNanos < 2 * FRESH_NANOS;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        spaces.values().forEach(space -> space.poller().close());
    }
}
