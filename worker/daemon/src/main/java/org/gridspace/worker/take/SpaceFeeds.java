package org.gridspace.worker.take;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.worker.lease.TaskFeed;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.take.SpaceSelector.Activity;
import org.gridspace.worker.timing.TimingRecorder;

/** Opens, drains and closes a worker's {@link SpaceTaskFeed}s as its {@link SpaceSelector} decides. Thread-safe. */
public final class SpaceFeeds {
    /** The time for which all slots must be occupied, or not, before the worker reports it. */
    private static final long BUSY_MILLIS = 1_000;

    private final TaskQueue taskQueue;
    private final TimingRecorder timings;
    private final Executor threads;
    private final Map<UUID, SpaceTaskFeed> feeds = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final SpaceSelector selector;

    @GuardedBy("this")
    private boolean isBusy;

    @GuardedBy("this")
    private long confirmedAtMillis = nowMillis();

    @GuardedBy("this")
    private boolean hasWorked;

    @GuardedBy("this")
    private boolean isStopped;

    /** The state that trackers need to choose workers; see {@link WorkerStatus}. */
    public record Load(boolean isBusy, Set<UUID> idleSpaces) {}

    /** @param threads an executor for blocking work */
    public SpaceFeeds(TaskQueue taskQueue, TimingRecorder timings, Executor threads) {
        this.taskQueue = taskQueue;
        this.timings = timings;
        this.threads = threads;
        this.selector = new SpaceSelector(WorkerStatus.maxCalls(taskQueue.slots()));
    }

    public static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns a live view of the feeds. Takes no lock. */
    public Collection<SpaceTaskFeed> all() {
        return feeds.values();
    }

    /** Sets the spaces that want this worker, and connects to them. Does not block. */
    public synchronized void serve(WantedSpaces wanted, Function<WantedSpaces.Space, SpaceTaskFeed> newFeed) {
        if (isStopped) {
            return;
        }
        for (WantedSpaces.Space space : wanted.spaces()) {
            feeds.computeIfAbsent(space.id(), id -> newFeed.apply(space)).listed(space);
        }
        selector.want(wanted, nowMillis());
        review();
    }

    /** Applies the selector's decisions. Called by the heartbeat; does not block. */
    public synchronized void review() {
        long now = nowMillis();
        boolean isFull = taskQueue.size() >= taskQueue.runLimit();
        if (isFull == isBusy || now - confirmedAtMillis >= BUSY_MILLIS) {
            isBusy = isFull;
            confirmedAtMillis = now;
        }
        if (isStopped || feeds.isEmpty()) {
            return;
        }
        Map<TaskFeed, Activity> holding = new HashMap<>();
        taskQueue.leasedTasks().forEach(task -> holding.put(task.feed(), Activity.WORKING));
        taskQueue.blockedTasks().forEach(task -> holding.put(task.feed(), Activity.BLOCKED));
        feeds.forEach((id, feed) -> {
            Activity activity = activity(feed, holding.getOrDefault(feed, Activity.IDLE));
            hasWorked |= activity.compareTo(Activity.WORKING) >= 0;
            selector.observe(id, activity, now);
        });
        selector.review(now).forEach(this::apply);
    }

    private Activity activity(SpaceTaskFeed feed, Activity ofTasks) {
        boolean hasBeenUsed = feed.hasBeenUsed();
        if (feed.jobs().hasResidents()) {
            return Activity.BLOCKED;
        } else if (ofTasks != Activity.IDLE) {
            return ofTasks;
        } else if (feed.mayConnectSoon()) {
            return Activity.CONNECTING;
        } else if (!feed.isConnected()) {
            return Activity.DISCONNECTED;
        } else if (hasBeenUsed || timings.isWritingTo(feed)) {
            return Activity.WORKING;
        }
        return feed.mayHaveTasks() ? Activity.POSTPONED : Activity.IDLE;
    }

    private void apply(UUID id, SpaceSelector.Action action) {
        SpaceTaskFeed feed = feeds.get(id);
        if (feed == null) {
            return;
        }
        switch (action) {
            case SERVE -> {
                feed.setAsking(true);
                feed.connectIfDue(System.nanoTime());
            }
            case LINGER -> feed.setAsking(true);
            case DRAIN -> feed.setAsking(false);
            case LEAVE -> {
                feeds.remove(id);
                feed.stopAsking();
                threads.execute(feed::close);
            }
        }
    }

    public synchronized Load load() {
        return new Load(isBusy, selector.idleSpaces(nowMillis()));
    }

    /** Returns whether the worker has had a task since the previous call. */
    public synchronized boolean hasWorked() {
        boolean result = hasWorked;
        hasWorked = false;
        return result;
    }

    /** Stops requesting tasks for good. */
    public synchronized void stopAsking() {
        isStopped = true;
        feeds.values().forEach(SpaceTaskFeed::stopAsking);
    }
}
