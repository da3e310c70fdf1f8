package org.gridspace.admin.grid;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.SpaceJobs;
import org.gridspace.admin.space.SpaceAlerts;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.admin.space.SpacePoller;
import org.jspecify.annotations.Nullable;

/** Polls one space of a {@link GridMonitor} in the background, and adds advice to its jobs. Thread-safe. */
final class MonitoredSpace {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(MonitoredSpace.class.getName());

    /** The age from which the result of a poll no longer describes the present. */
    private static final long STALE_MILLIS = 5_000;

    private static final long FRESH_MILLIS = 1_000;
    private static final int MAX_ADVISED_OPEN = 40;
    private static final int MAX_ADVISED_ENDED = 10;

    private final SpacePoller poller;
    private final JobAdvisor advisor;
    private final long lateMillis;
    private final SingleFlight polling;
    private final SingleFlight advising;
    private final Map<UUID, KnownAdvice> advice = new ConcurrentHashMap<>();

    /** The jobs of the last view, without advice, for which {@link #advise} does not update it. */
    private volatile Map<UUID, JobSummary> unadvised = Map.of();

    /** The advice for a job in the given state. */
    private record KnownAdvice(List<Finding> all, String state, long atNanos) {
        long ageMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - atNanos);
        }

        boolean appliesTo(JobSummary job) {
            return state.equals(job.state()) && (!job.isOpen() || ageMillis() < STALE_MILLIS);
        }
    }

    /** @param lateMillis the time after which a pending answer is a problem */
    MonitoredSpace(SpacePoller poller, JobAdvisor advisor, Executor threads, long lateMillis) {
        this.lateMillis = lateMillis;
        this.poller = poller;
        this.advisor = advisor;
        this.polling = new SingleFlight(threads);
        this.advising = new SingleFlight(threads);
    }

    /**
     * The state of the space after a poll.
     *
     * @param jobs the last known jobs, or null if there are none or they may not be read
     * @param awayMillis how long the space has not been responding; 0 if it responds
     * @param alerts the problems, except those of jobs
     * @param last the last poll, or null if there has been none
     * @param isLoading whether an answer is pending and not late yet, in which case {@code awayMillis} is above 0
     */
    record State(
            MonitoredSpace space,
            @Nullable SpaceJobs jobs,
            long awayMillis,
            List<Finding> alerts,
            @Nullable SpaceOverview last,
            boolean isLoading) {
        /** Describes the space for the grid's view. */
        GridOverview.Space summary(int openJobs, boolean isListed) {
            return new GridOverview.Space(
                    space.poller.name(),
                    awayMillis,
                    last == null ? 0 : last.figures().entries(),
                    openJobs,
                    isLoading,
                    last == null || awayMillis > 0 ? List.of() : last.doubts(),
                    last == null
                            ? List.of()
                            : last.queues().stream()
                                    .limit(GridOverview.Space.MAX_QUEUES)
                                    .toList(),
                    last == null ? 0 : Math.max(0, last.queues().size() - GridOverview.Space.MAX_QUEUES),
                    last == null ? List.of() : last.schedules(),
                    space.poller.answeredMillis(),
                    !isListed && awayMillis > 0 && !isLoading);
        }
    }

    SpacePoller poller() {
        return poller;
    }

    /**
     * Starts a poll. The result is already complete if the space has failed before, so that nobody waits for it.
     *
     * @param then is called after the poll, and may block
     */
    CompletableFuture<?> poll(Consumer<SpacePoller> then) {
        SpaceOverview last = poller.overview();
        boolean isSlow = polling.runningMillis() > STALE_MILLIS
                || last != null && last.awayMillis() > 0 && poller.ageMillis() < STALE_MILLIS;
        CompletableFuture<?> poll = polling.start(() -> {
            poller.refreshIfDue();
            then.accept(poller);
        });
        return isSlow ? CompletableFuture.completedFuture(null) : poll;
    }

    State state() {
        SpaceOverview last = poller.overview();
        boolean isStale = last != null && last.awayMillis() == 0 && poller.ageMillis() > STALE_MILLIS;
        long waited = Math.max(1, polling.runningMillis());
        if (waited < lateMillis && (last == null || isStale || last.loading())) {
            return new State(this, poller.jobs(), waited, List.of(), last, true);
        } else if (last == null || isStale && !poller.isAnswering()) {
            var late = Finding.of(Finding.WARN, "The space " + poller.name() + " has not answered yet.", "");
            return new State(this, poller.jobs(), waited, List.of(late), last, false);
        }
        return new State(this, poller.jobs(), last.awayMillis(), poller.otherAlerts(), last, false);
    }

    /** Starts to update the advice for the open jobs and the latest others. */
    CompletableFuture<?> advise(List<JobSummary> jobs) {
        List<JobSummary> chosen = Stream.concat(
                        jobs.stream().filter(JobSummary::isOpen).limit(MAX_ADVISED_OPEN),
                        jobs.stream()
                                .filter(job -> !job.isOpen())
                                .sorted(Comparator.comparingLong(JobSummary::endedMillis))
                                .limit(MAX_ADVISED_ENDED))
                .toList();
        Map<UUID, JobSummary> others = new HashMap<>();
        jobs.forEach(job -> others.put(job.job(), job));
        advice.keySet().retainAll(others.keySet());
        chosen.forEach(job -> others.remove(job.job()));
        unadvised = others;
        boolean isSlow = advising.runningMillis() > STALE_MILLIS;
        CompletableFuture<?> done = advising.start(() -> chosen.forEach(this::update));
        return isSlow ? CompletableFuture.completedFuture(null) : done;
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // a job is worth showing without its advice
    private void update(JobSummary job) {
        try {
            advice.put(
                    job.job(),
                    new KnownAdvice(
                            advisor.advise(job, poller.proxy(), poller.commands()), job.state(), System.nanoTime()));
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "Cannot derive advice for the job " + job.job(), e);
        }
    }

    /** Adds the known advice to a job. */
    JobSummary advised(JobSummary job) {
        KnownAdvice known = advice.get(job.job());
        return known != null && known.appliesTo(job) ? job.withAdvice(known.all) : job;
    }

    /** Returns a job of the last view with its advice, even if that view has too many jobs to advise all. May block. */
    JobSummary advisedOnRequest(JobSummary shown) {
        JobSummary job = unadvised.get(shown.job());
        if (job == null || state().awayMillis() > 0) {
            return shown;
        }
        KnownAdvice known = advice.get(job.job());
        if (known == null || known.ageMillis() >= FRESH_MILLIS) {
            update(job);
        }
        return advised(job);
    }

    /** Returns the problems of a space and its jobs. */
    static List<Finding> problems(State state, List<JobSummary> jobs) {
        return SpaceAlerts.withJobs(state.alerts, state.awayMillis > 0 ? List.of() : jobs).stream()
                .map(alert -> alert.inSpace(state.space.poller.name()))
                .toList();
    }
}
