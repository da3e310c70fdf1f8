package org.gridspace.webui.metrics;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.grid.GridOverview;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.WorkerSummary;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.admin.timeline.WorkCounts;

/** Reports a whole grid from the console's cached view of it. Stateless. */
public final class GridMetrics {
    private static final String BAD = "bad";
    private static final String RUNNING = "running";
    private static final String WAITING = "waiting";
    private static final String BLOCKED = "blocked";

    private GridMetrics() {}

    /**
     * Reports the problems, workers, spaces and jobs of a grid.
     *
     * @param view the part of the monitor's view that the scraper may see
     */
    public static void report(Scrape scrape, GridMonitor monitor, GridOverview view) {
        for (String level : List.of("warn", BAD)) {
            scrape.set(
                    Metric.PROBLEMS, count(view.problems(), each -> each.level().equals(level)), level);
        }
        if (view.hasTracker()) {
            reportWorkers(scrape, view.workers());
        }
        for (GridOverview.Space space : view.spaces()) {
            if (space.entries() == GridOverview.Space.NOT_POLLED || space.loading()) {
                continue;
            }
            String name = space.name();
            scrape.set(Metric.SPACE_UP, space.awayMillis() == 0 || view.refuses(space) ? 1 : 0, name);
            if (space.awayMillis() == 0) {
                monitor.poller(name).reading().ifPresent(reading -> SpaceMetrics.report(scrape, name, reading));
                scrape.set(Metric.SPACE_MISSING_REPLICAS, monitor.poller(name).missingReplicas(), name);
                scrape.set(Metric.SPACE_SESSIONS_ASIDE, monitor.poller(name).sessionsAside(), name);
                monitor.overview(name).ifPresent(overview -> {
                    reportHosts(scrape, name, overview.hosts());
                    SpaceMetrics.reportQueues(scrape, name, overview);
                });
                reportJobs(
                        scrape,
                        name,
                        view.jobs().stream()
                                .filter(job -> job.isOpen() && job.space().equals(name))
                                .toList());
            }
        }
    }

    private static void reportWorkers(Scrape scrape, List<WorkerSummary> workers) {
        for (String state :
                List.of(WorkerSummary.WORKING, WorkerSummary.IDLE, WorkerSummary.PAUSED, WorkerSummary.UNKNOWN)) {
            scrape.set(Metric.WORKERS, count(workers, each -> each.state().equals(state)), state);
        }
        long busy = 0;
        long free = 0;
        long paused = 0;
        long unknown = 0;
        for (WorkerSummary worker : workers) {
            if (worker.state().equals(WorkerSummary.GONE)) {
                continue;
            } else if (worker.state().equals(WorkerSummary.PAUSED)) {
                paused += worker.slots();
            } else if (worker.busy() < 0) {
                unknown += worker.slots();
            } else {
                busy += Math.min(worker.busy(), worker.slots());
                free += Math.max(0, worker.slots() - worker.busy());
            }
        }
        scrape.set(Metric.SLOTS, busy, "busy");
        scrape.set(Metric.SLOTS, free, "free");
        scrape.set(Metric.SLOTS, paused, "paused");
        scrape.set(Metric.SLOTS, unknown, "unknown");
    }

    private static void reportHosts(Scrape scrape, String space, List<SpaceOverview.Host> hosts) {
        hosts.stream().mapToLong(SpaceOverview.Host::silentMillis).max().ifPresent(silentMillis -> {
            scrape.set(Metric.SPACE_REPLICAS, hosts.size(), space);
            scrape.set(Metric.SPACE_REPLICA_SILENCE_SECONDS, silentMillis / 1000.0, space);
        });
    }

    private static void reportJobs(Scrape scrape, String space, List<JobSummary> open) {
        for (String state : List.of(RUNNING, WAITING, BLOCKED)) {
            scrape.set(Metric.JOBS, count(open, job -> stateOf(job).equals(state)), space, state);
        }
        scrape.set(Metric.TASKS, sum(open, JobSummary::running), space, RUNNING);
        List<WorkCounts> mapped =
                open.stream().flatMap(job -> Stream.ofNullable(job.elements())).toList();
        scrape.set(
                Metric.TASKS, sum(open, JobSummary::waiting) + sum(mapped, WorkCounts::unsentBatches), space, WAITING);
        scrape.set(Metric.ELEMENTS, sum(mapped, WorkCounts::unfinished), space, "unfinished");
        scrape.set(Metric.ELEMENTS, sum(mapped, WorkCounts::returned), space, "returned");
        scrape.set(Metric.ELEMENTS, sum(mapped, WorkCounts::failed), space, "failed");
    }

    private static String stateOf(JobSummary job) {
        if (job.verdict().level().equals(BAD)) {
            return BLOCKED;
        }
        return job.waiting() > 0 && job.running() == 0 ? WAITING : RUNNING;
    }

    private static <T> long count(List<T> all, Predicate<T> condition) {
        return all.stream().filter(condition).count();
    }

    /** Adds up the known counts. A job's counts are unknown until its master has reported them. */
    private static <T> long sum(List<T> jobs, ToLongFunction<T> tasks) {
        return jobs.stream()
                .mapToLong(job -> Math.max(0, tasks.applyAsLong(job)))
                .sum();
    }
}
