package org.gridspace.grid.result;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.DaemonThreads;
import org.gridspace.grid.dispatch.SpaceLink;
import org.gridspace.grid.space.UnusableEntryDetector;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/**
 * Takes a job's results from the space and processes them on a dedicated thread. Up to {@value #PENDING} take requests
 * are pending at a time, so results stream in without a round trip for each. A take is reissued only after its result
 * has been read, so at most {@value #PENDING} unread results are in memory, not counting references to large results.
 * Thread-safe.
 */
public final class ResultCollector {
    private static final System.Logger LOG = System.getLogger(ResultCollector.class.getName());
    private static final int PENDING = 32;

    /**
     * Number of completed takes that are reissued together. A separate network write for each would cost more than a
     * short task.
     */
    private static final int REFILL_BATCH_SIZE = 8;

    private static final long RETRY_MILLIS = 500;

    private final SpaceClient client;
    private final ResultEntry template;
    private final Function<ResultEntry, @Nullable Runnable> onResult;
    private final Consumer<Throwable> onBroken;
    private final Set<PendingMatch<ResultEntry>> pending = ConcurrentHashMap.newKeySet();
    private final LinkedBlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final Thread thread;
    private int completedTakes; // confined to the results thread
    private volatile boolean stopped;

    /**
     * Creates a collector that has not started.
     *
     * @param onResult called on the client's thread as soon as a result arrives; returns the action to run on the
     *     results thread, or null for none
     * @param onBroken called, possibly more than once, when the space is unreachable or denies access
     */
    public ResultCollector(
            SpaceClient client,
            UUID job,
            String jobName,
            Function<ResultEntry, @Nullable Runnable> onResult,
            Consumer<Throwable> onBroken) {
        this.client = client;
        this.template = ResultEntry.template(job);
        this.onResult = onResult;
        this.onBroken = onBroken;
        this.thread = DaemonThreads.create("gridspace-results-" + jobName, this::run);
    }

    /** Starts collecting. Must be called only once. */
    public void start() {
        thread.start();
        for (int i = 0; i < PENDING; i++) {
            requestResult();
        }
    }

    private void requestResult() {
        if (stopped) {
            return;
        }
        PendingMatch<ResultEntry> match = client.take(template, Long.MAX_VALUE);
        pending.add(match);
        match.future().whenComplete((found, failure) -> onTakeCompleted(match, found, failure));
        if (stopped) {
            match.withdraw();
        }
    }

    private void onTakeCompleted(
            PendingMatch<ResultEntry> match, @Nullable Optional<ResultEntry> found, @Nullable Throwable failure) {
        if (found != null && found.isPresent()) {
            Runnable reading = onResult.apply(found.get());
            if (reading != null) {
                inbox.add(reading);
            }
            inbox.add(this::refill);
        } else if (!stopped) {
            if (failure == null) {
                inbox.add(this::requestResult);
            } else if (UnusableEntryDetector.caused(failure)) {
                LOG.log(System.Logger.Level.DEBUG, "Ignoring a result that cannot be decoded", failure);
                inbox.add(this::requestResult);
            } else {
                retry(failure);
            }
        }
        pending.remove(match); // last, so that the thread does not exit before it has read the result
        if (stopped) {
            inbox.add(() -> {});
        }
    }

    /**
     * Repeats a failed take after a pause. An expired session loses no results, because unacknowledged takes are
     * returned to the space. A space that refuses requests for another reason than rights may have capacity again soon.
     */
    private void retry(Throwable failure) {
        if (RequestRefused.denialOf(failure) != null) {
            inbox.add(() -> onBroken.accept(failure));
            return;
        } else if (SpaceLink.isOutage(failure)) {
            onBroken.accept(failure);
        }
        CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, inbox::add)
                .execute(this::requestResult);
    }

    private void refill() {
        if (++completedTakes == REFILL_BATCH_SIZE) {
            for (; completedTakes > 0; completedTakes--) {
                requestResult();
            }
        }
    }

    private void run() {
        try {
            while (!stopped || !pending.isEmpty() || !inbox.isEmpty()) {
                runOne(inbox.take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // not expected; the thread exits
        }
    }

    private static void runOne(Runnable reading) {
        try {
            reading.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot deliver the result of a task", e);
        }
    }

    /** Stops taking results. Results that have already been taken are still read. */
    public void stop() {
        stopped = true;
        inbox.add(() -> {}); // wakes the thread
        pending.forEach(PendingMatch::withdraw);
    }
}
