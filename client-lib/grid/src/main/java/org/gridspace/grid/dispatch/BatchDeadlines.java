package org.gridspace.grid.dispatch;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Applies a job's deadline to the batches of its mappings. A mapping submits more batches than can run, so only the time
 * on a worker counts, which is sampled. A wait counts only while the whole job makes no progress. Thread-safe.
 */
final class BatchDeadlines {
    private static final int SAMPLES_PER_DEADLINE = 10;
    private static final long MAX_PERIOD_MILLIS = 10_000;

    /** A job whose workers run none of its batches may wait for this many deadlines, since they may have other jobs. */
    private static final int STALLED_DEADLINES = 10;

    private final long deadlineMillis;
    private final long periodMillis;
    private final DispatchContext context;
    private final Map<DispatchedTask, Charge> charges = new ConcurrentHashMap<>();
    private final AtomicBoolean isSampling = new AtomicBoolean();
    private final AtomicBoolean hasTaskEnded = new AtomicBoolean();
    private volatile long sampledAtMillis;

    /** The time that counts toward a batch's deadline, up to a moment. */
    private record Charge(long millis, long untilMillis) {}

    BatchDeadlines(Duration deadline, DispatchContext context, long nowMillis) {
        this.deadlineMillis = TimeUnit.MILLISECONDS.convert(deadline);
        this.periodMillis = Math.min(MAX_PERIOD_MILLIS, deadlineMillis / SAMPLES_PER_DEADLINE);
        this.context = context;
        this.sampledAtMillis = nowMillis;
    }

    void add(DispatchedTask batch, long nowMillis) {
        charges.put(batch, new Charge(0, nowMillis));
    }

    void remove(DispatchedTask task) {
        charges.remove(task);
        hasTaskEnded.set(true);
    }

    /** Takes a sample on another thread if one is due, and passes on the batches that have missed the deadline. */
    void tick(long nowMillis, Executor threads, Consumer<DispatchedTask> onLate) {
        if (!charges.isEmpty() && nowMillis - sampledAtMillis >= periodMillis && !isSampling.getAndSet(true)) {
            sampledAtMillis = nowMillis;
            threads.execute(() -> {
                try {
                    sample(nowMillis, onLate);
                } finally {
                    isSampling.set(false);
                }
            });
        }
    }

    private void sample(long nowMillis, Consumer<DispatchedTask> onLate) {
        Map<DispatchedTask, CompletableFuture<Boolean>> running = new HashMap<>();
        for (DispatchedTask batch : charges.keySet()) { // an outage counts in full, as for any task
            running.put(
                    batch,
                    context.isRunning(batch)
                            .exceptionally(failure -> true)
                            .completeOnTimeout(true, Math.max(1_000, periodMillis), TimeUnit.MILLISECONDS));
        }
        boolean isStalled =
                !hasTaskEnded.getAndSet(false) && running.values().stream().noneMatch(CompletableFuture::join);
        boolean lacksWorkers =
                isStalled && running.keySet().stream().limit(1).noneMatch(batch -> context.hasWorker(batch, false, ""));
        running.forEach((batch, isRunning) -> {
            double share = isRunning.join() || lacksWorkers ? 1 : isStalled ? 1.0 / STALLED_DEADLINES : 0;
            Charge charge = charges.computeIfPresent(
                    batch,
                    (unused, before) -> new Charge(
                            before.millis + Math.round(share * (nowMillis - before.untilMillis)), nowMillis));
            // The first sample on a worker includes up to one period of waiting.
            if (charge != null && charge.millis - periodMillis > deadlineMillis) {
                charges.remove(batch);
                onLate.accept(batch);
            }
        });
    }
}
