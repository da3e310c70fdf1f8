package org.gridspace.grid.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.Texts;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.grid.space.WorkerDirectory;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.TaskQueues;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Logs a warning when no worker of the grid meets the requirements of a job's tasks. A separate thread polls the
 * workers for 30 seconds after such a task is submitted, because a worker may still be starting, or may discover only
 * with its first task that one of its Java versions is unusable. Thread-safe.
 */
public final class WorkerAvailabilityMonitor {
    // Logging configurations may use this name.
    private static final System.Logger LOG = System.getLogger(WorkerAvailabilityMonitor.class.getName());

    private static final int MAX_SLOTS_PER_WORKER = 512;
    private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long FAST_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SLOW_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_PER_WORKER = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Belongs to the process, because a command cannot reach the grids that its program connects to. */
    private static final AtomicReference<@Nullable Runnable> IF_NO_WORKER = new AtomicReference<>();

    private final long workerWaitNanos = Timeout.WORKER_WAIT.nanos();
    private final WorkerDirectory directory;
    private final boolean areWorkersLocal;
    private final Set<WorkerRequirement> watched = ConcurrentHashMap.newKeySet();
    private volatile boolean hasSeenOwnRelease;

    @GuardedBy("this")
    private List<MemberInfo> recent = List.of();

    @GuardedBy("this")
    private boolean isRecentComplete;

    @GuardedBy("this")
    private long recentAtNanos = System.nanoTime() - RECENT_NANOS;

    /**
     * Creates an idle monitor.
     *
     * @param areWorkersLocal whether this program starts the workers. If it has none, they are then still starting,
     *     because a failure to start them fails the tasks
     */
    public WorkerAvailabilityMonitor(WorkerDirectory directory, boolean areWorkersLocal) {
        this.areWorkersLocal = areWorkersLocal;
        this.directory = directory;
    }

    /**
     * Sets an action that runs if the next job of this process that needs a standing grid's workers finds none.
     *
     * @param action null for none
     */
    public static void ifNextJobHasNoWorker(@Nullable Runnable action) {
        IF_NO_WORKER.set(action);
    }

    /** Reports that a job is about to send its first task. May block. */
    public void jobBegins() {
        Runnable action = areWorkersLocal ? null : IF_NO_WORKER.getAndSet(null);
        if (action != null && workers(MemberQuery.WORKERS.sample(1)).isEmpty()) {
            action.run();
        }
    }

    /** Runs an action on another thread if the grid has workers, and all of them run another release than this program. */
    public void ifOnlyOtherReleases(Runnable action) {
        if (hasSeenOwnRelease) {
            return;
        }
        DaemonThreads.start("gridspace-check-release", () -> {
            List<MemberInfo> workers = directory.sufficient(WorkerAvailabilityMonitor::includesOwnRelease);
            if (includesOwnRelease(workers)) {
                hasSeenOwnRelease = true;
            } else if (!workers.isEmpty()) {
                action.run();
            }
        });
    }

    private static boolean includesOwnRelease(List<MemberInfo> workers) {
        return workers.stream().map(MemberInfo::attributes).anyMatch(TaskQueues::isCurrent);
    }

    /** Returns whether the grid has a suitable worker. A negative answer is at most two seconds old. */
    public boolean hasWorker(Predicate<MemberInfo> isSuitable) {
        return !find(isSuitable).isEmpty();
    }

    /** Returns some or all of the suitable workers. An empty answer is at most two seconds old. */
    public synchronized List<MemberInfo> find(Predicate<MemberInfo> isSuitable) {
        long ageNanos = System.nanoTime() - recentAtNanos;
        boolean isKnown = recent.stream().anyMatch(isSuitable)
                ? ageNanos < Math.max(RECENT_NANOS, pauseNanos(recent))
                : ageNanos < RECENT_NANOS && isRecentComplete;
        if (!isKnown) {
            recent = directory.sufficient(workers -> workers.stream().anyMatch(isSuitable));
            recentAtNanos = System.nanoTime();
            isRecentComplete = recent.size() != WorkerDirectory.SAMPLE.limit()
                    || recent.stream().noneMatch(isSuitable);
        }
        return recent.stream().filter(isSuitable).toList();
    }

    /** Returns the pause after fetching the given workers, which keeps the traffic level however many there are. */
    private static long pauseNanos(List<MemberInfo> workers) {
        return workers.isEmpty()
                ? FAST_POLL_NANOS
                : Math.min(WATCH_NANOS, Math.max(SLOW_POLL_NANOS, workers.size() * PAUSE_NANOS_PER_WORKER));
    }

    /** Returns the known workers that a query selects. */
    public List<MemberInfo> workers(MemberQuery query) {
        return directory.workers(query);
    }

    /** Returns the number of slots of the suitable workers. May block. */
    public long slots(Predicate<MemberInfo> isSuitable) {
        return workers(MemberQuery.WORKERS).stream()
                .filter(isSuitable)
                .mapToLong(worker -> Math.min(MAX_SLOTS_PER_WORKER, JobNeeds.number(worker.attributes(), "slots")))
                .sum();
    }

    /** Starts checking for a worker that meets the requirement. */
    public void needed(String job, WorkerRequirement needed) {
        if (watched.add(needed)) {
            DaemonThreads.start("gridspace-lookout", () -> monitor(job, needed));
        }
    }

    private void monitor(String job, WorkerRequirement needed) {
        try {
            directory.poll(polled -> watch(job, needed, polled));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // not expected; the thread exits
        } finally {
            watched.remove(needed);
        }
    }

    private void watch(String job, WorkerRequirement needed, WorkerDirectory polled) {
        long start = System.nanoTime();
        Optional<String> lastWarning = Optional.empty();
        boolean met = false;
        for (long age = 0; age < Math.max(WATCH_NANOS, 2 * workerWaitNanos); age = System.nanoTime() - start) {
            List<MemberInfo> workers =
                    polled.sufficient(some -> needed.warningIfUnmet(job, some).isEmpty());
            // A stopped grid is empty too.
            boolean isConclusive = !workers.isEmpty() || !areWorkersLocal && age > workerWaitNanos && !met;
            Optional<String> now = isConclusive ? needed.warningIfUnmet(job, workers) : lastWarning;
            if (!now.equals(lastWarning)) {
                now.ifPresent(what -> LOG.log(System.Logger.Level.WARNING, Texts.cleaned(what, what.length())));
            }
            met |= isConclusive && now.isEmpty();
            lastWarning = now;
            LockSupport.parkNanos(this, pauseNanos(workers));
        }
    }
}
