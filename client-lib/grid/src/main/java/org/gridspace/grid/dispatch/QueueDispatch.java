package org.gridspace.grid.dispatch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.TaskCheckpoint;
import org.jspecify.annotations.Nullable;

/**
 * Writes tasks to a queue from which workers pull them, individually or in {@linkplain TaskBatch batches}. Thread-safe.
 */
final class QueueDispatch implements TaskDispatch {
    /** The interval in which a retry that avoids a worker is checked for whether another worker still exists. */
    static final long CHECK_MILLIS = 5_000;

    /**
     * The time without an answer from its queue after which a retry may run on any worker, because the other workers may
     * be unable to reach the space.
     */
    static final long MAX_AVOIDING_MILLIS = 300_000;

    /** A queued batch is taken back and divided if it exceeds the current limit by this factor. */
    private static final int OVERSIZE_FACTOR = 4;

    /** The number of tasks after a split that are sent singly, because they may be just as long as the running one. */
    private static final int ALONE_AFTER_SPLIT = 16;

    private final TaskChannel channel;
    private final TaskBatcher batcher;
    private final DispatchContext context;
    private final RetryQueues retryQueues;
    private final Listener listener;
    private final Executor threads;
    private final LongSupplier clock;

    /** The current attempt of each task, by task number. */
    private final Map<Integer, QueuedAttempt> attempts = new ConcurrentHashMap<>();

    /** The current attempts that are not {@link Kind#SINGLE}, so that periodic checks need not visit all. */
    private final Set<QueuedAttempt> watched = ConcurrentHashMap.newKeySet();

    /** The tasks that have not been withdrawn, by number, including those between two attempts. */
    private final Map<Integer, DispatchedTask> tasksByNumber = new ConcurrentHashMap<>();

    /** For each queue, the time of the last result of a retry that avoided a worker. */
    private final Map<String, Long> answeredAtMillis = new ConcurrentHashMap<>();

    private final AtomicBoolean isDividing = new AtomicBoolean();
    private long checkedAtMillis; // confined to the thread that calls tick

    /**
     * @param threads an executor for blocking work
     * @param afterPause see {@link TaskBatcher}
     * @param clock returns the current time in milliseconds
     */
    QueueDispatch(
            TaskChannel channel,
            DispatchContext context,
            Listener listener,
            Executor threads,
            Executor afterPause,
            LongSupplier clock) {
        this.channel = channel;
        this.batcher = new TaskBatcher(this::send, attempts::size, afterPause);
        this.context = context;
        this.retryQueues = new RetryQueues(context);
        this.listener = listener;
        this.threads = threads;
        this.clock = clock;
        this.checkedAtMillis = clock.getAsLong();
    }

    private enum Kind {
        SINGLE,
        BATCH,
        /** A retry that avoids a worker. */
        AVOIDING,
        /** The task that was running when its batch was split, and that only its worker can lease. */
        CONTINUED
    }

    private Stream<QueuedAttempt> watched(Kind kind) {
        return watched.stream().filter(attempt -> attempt.kind == kind);
    }

    /** One entry in the queue. */
    private final class QueuedAttempt implements TaskChannel.Listener {
        /** The only task, or the tasks of a batch. */
        final List<TaskRunRequest> orders;

        final Kind kind;
        final TaskRunRequest first;
        final QueuedTaskEntry entry;
        final TaskChannel.Attempt sent;
        final long sinceMillis = clock.getAsLong();

        QueuedAttempt(Kind kind, List<TaskRunRequest> orders, QueuedTaskEntry entry) {
            this.kind = kind;
            this.orders = orders;
            this.first = orders.get(0);
            this.entry = entry;
            this.sent = channel.open(entry);
        }

        String queue() {
            return String.valueOf(entry.queue);
        }

        /** Makes this the current attempt of its tasks. The first task goes last, because {@link #end} checks it. */
        void begin() {
            if (kind != Kind.SINGLE) {
                watched.add(this);
            }
            for (int i = orders.size() - 1; i >= 0; i--) {
                attempts.put(orders.get(i).number(), this);
            }
        }

        /** Ends this attempt. Returns false if it has already ended. */
        boolean end() {
            boolean wasCurrent = attempts.remove(first.number(), this);
            if (wasCurrent) {
                orders.forEach(order -> attempts.remove(order.number(), this));
                watched.remove(this);
                sent.close();
            }
            return wasCurrent;
        }

        @Override
        public void onLost() {
            if (end()) {
                orders.forEach(listener::onLost);
            }
        }

        @Override
        public void onDropped() {
            if (kind != Kind.CONTINUED) {
                recalled(this, true);
            } else if (end()) { // its worker may still be waiting for the entry
                threads.execute(() -> continueAlone(queue(), first));
            }
        }

        @Override
        public void onRejected(Throwable why) {
            if (end()) {
                orders.forEach(order -> order.task().fail(why));
            }
        }
    }

    @Override
    public void submit(TaskRunRequest order) {
        tasksByNumber.put(order.number(), order.task());
        if (order.isFirst()) {
            batcher.add(order);
            return;
        }
        String queue = isForTrusted(order) || !order.hasFailed() ? null : retryQueues.choose(order);
        if (queue != null) {
            sendAvoiding(order.sentTo(queue), queue);
        } else if (!order.failedAt().isEmpty() && retryQueues.isServed(order, queueFor(order))) {
            sendAvoiding(order, queueFor(order));
        } else {
            send(order);
        }
    }

    private boolean isForTrusted(TaskRunRequest order) {
        return order.needsTrustedWorker() || context.isForTrustedWorkersOnly();
    }

    private String queueFor(TaskRunRequest order) {
        return isForTrusted(order) ? context.trustedQueue() : TaskQueues.OPEN;
    }

    private void send(TaskRunRequest order) {
        send(new QueuedAttempt(Kind.SINGLE, List.of(order), order.task().newAttempt(queueFor(order), "")));
    }

    private void sendAvoiding(TaskRunRequest order, String queue) {
        send(new QueuedAttempt(Kind.AVOIDING, List.of(order), order.task().newAttempt(queue, order.failedAt())));
    }

    private void send(List<TaskRunRequest> orders) {
        TaskRunRequest first = orders.get(0);
        List<byte[]> tasks = new ArrayList<>(orders.size());
        for (TaskRunRequest order : orders) {
            QueuedTaskEntry entry = order.task().batchableEntry(); // a crash report may have just ruled out batches
            if (entry == null || orders.size() == 1) {
                orders.forEach(this::send);
                return;
            }
            tasks.add(Objects.requireNonNull(entry.task));
        }
        send(new QueuedAttempt(Kind.BATCH, orders, first.task().newBatchAttempt(queueFor(first), tasks)));
    }

    private void send(QueuedAttempt attempt) {
        attempt.begin();
        if (attempt.orders.stream().noneMatch(order -> order.task().isDone())) {
            attempt.sent.send(attempt);
        } else if (attempt.end()) { // cancelled while it had no attempt to withdraw
            resend(attempt.orders);
        }
    }

    /** Resubmits tasks that came back without running, unless they have been cancelled meanwhile. May block. */
    private void resend(List<TaskRunRequest> orders) {
        List<TaskRunRequest> firstAttempts = new ArrayList<>();
        for (TaskRunRequest order : orders) {
            if (order.task().isDone()) {
                tasksByNumber.remove(order.number()); // it may have been withdrawn before it was submitted
                order.task().withdrawn();
            } else if (order.isFirst()) {
                firstAttempts.add(order);
            } else {
                submit(order);
            }
        }
        batcher.resend(firstAttempts);
    }

    @Override
    public void tick() {
        watched(Kind.CONTINUED).forEach(this::resendWhenReturned); // in case the connection was lost
        long now = clock.getAsLong();
        if (now - checkedAtMillis >= CHECK_MILLIS
                && watched(Kind.AVOIDING).findAny().isPresent()) {
            checkedAtMillis = now;
            threads.execute(() -> watched(Kind.AVOIDING).forEach(attempt -> reconsider(attempt, now)));
        }
    }

    private void reconsider(QueuedAttempt attempt, long now) {
        long answered = answeredAtMillis.getOrDefault(attempt.queue(), attempt.sinceMillis);
        boolean isOverdue = now - Math.max(answered, attempt.sinceMillis) >= MAX_AVOIDING_MILLIS;
        if (isOverdue || !retryQueues.isServed(attempt.first, attempt.queue())) {
            Consumer<TaskRunRequest> again = isOverdue ? this::send : this::submit;
            attempt.sent
                    .recall()
                    .thenAcceptAsync(
                            isRecalled -> {
                                if (isRecalled && attempt.end()) {
                                    again.accept(attempt.first);
                                }
                            },
                            threads);
        }
    }

    /** A running task stays unfinished until its result arrives, or until its worker dies and it can be taken back. */
    @Override
    public void withdraw(DispatchedTask task, boolean stops) {
        tasksByNumber.remove(task.number());
        if (stops) {
            task.requestStop(); // before the lookup, because a task has no attempt while its batch is being split
        }
        QueuedAttempt attempt = attempts.get(task.number());
        if (attempt == null) {
            return;
        }
        attempt.sent.recall().thenAccept(isRecalled -> {
            if (recalled(attempt, isRecalled)) {
                return;
            }
            resendWhenReturned(attempt);
            if (stops && attempt.kind != Kind.BATCH) {
                attempt.sent.stop();
            }
        });
    }

    @Override
    public @Nullable DispatchedTask find(int number) {
        return tasksByNumber.get(number);
    }

    @Override
    public void requeueUnbatched(int number, @Nullable Long wanted) {
        QueuedAttempt attempt = attempts.get(number);
        if (attempt != null && (wanted == null || wanted.equals(attempt.entry.attempt))) {
            attempt.orders.forEach(order -> order.task().avoidBatches());
            resendWhenReturned(attempt);
        }
    }

    private void resendWhenReturned(QueuedAttempt attempt) {
        attempt.sent.recallWhenReturned().thenAccept(isReturned -> recalled(attempt, isReturned));
    }

    private boolean recalled(QueuedAttempt attempt, boolean isGone) {
        if (isGone && attempt.end()) {
            if (attempt.orders.stream().allMatch(order -> order.task().isDone())) {
                resend(attempt.orders); // sends nothing, so it does not block
            } else {
                threads.execute(() -> resend(attempt.orders));
            }
        }
        return isGone;
    }

    @Override
    public void flush() {
        batcher.resend(batcher.drain());
    }

    @Override
    public Set<Integer> withdrawUnstarted(IntPredicate isChosen) {
        List<TaskRunRequest> unstarted = batcher.drain();
        unstarted.addAll(recall(attempts.values().stream()
                .distinct()
                .filter(attempt -> attempt.first.isFirst() && attempt.kind != Kind.CONTINUED)
                .filter(attempt -> attempt.orders.stream().anyMatch(order -> isChosen.test(order.number())))));
        resend(unstarted.stream()
                .filter(order -> !isChosen.test(order.number()))
                .toList());
        return unstarted.stream()
                .map(TaskRunRequest::number)
                .filter(isChosen::test)
                .collect(Collectors.toSet());
    }

    /** Takes back those attempts that no worker has leased, and returns their tasks in order. Blocks. */
    private static List<TaskRunRequest> recall(Stream<QueuedAttempt> wanted) {
        Map<QueuedAttempt, CompletableFuture<Boolean>> recalls = new LinkedHashMap<>();
        wanted.sorted(Comparator.comparingInt(attempt -> attempt.first.number()))
                .forEach(attempt -> recalls.put(attempt, attempt.sent.recall()));
        List<TaskRunRequest> orders = new ArrayList<>();
        recalls.forEach((attempt, isRecalled) -> {
            if (isRecalled.join() && attempt.end()) {
                orders.addAll(attempt.orders);
            }
        });
        return orders;
    }

    @Override
    public Runnable onResult(TaskResultEntry result) {
        QueuedAttempt attempt = result.number == null ? null : attempts.get(result.number);
        if (attempt != null && attempt.kind == Kind.AVOIDING) {
            answeredAtMillis.put(attempt.queue(), clock.getAsLong());
        }
        if (attempt == null
                || !Objects.equals(attempt.entry.number, result.number)
                || !Objects.equals(attempt.entry.attempt, result.attempt)
                || !attempt.end()) {
            return () -> context.discard(result);
        }
        long now = System.nanoTime();
        if (attempt.kind == Kind.BATCH) {
            BatchResult parts = BatchResult.of(result, attempt.orders.size());
            return parts == null ? () -> sendEachAlone(attempt, result) : onBatchResult(attempt, result, parts, now);
        }
        Long nanos = result.ranNanos;
        record(nanos == null ? 0 : 1, nanos == null ? 0 : nanos, nanos == null);
        attempt.first.task().onArrival(result);
        return result.isAtTimeLimit()
                ? () -> continueOrRead(attempt.first, result, now)
                : () -> read(attempt.first, result, context.isTrusted(result), now);
    }

    private void continueOrRead(TaskRunRequest order, TaskResultEntry result, long arrivedNanos) {
        context.tryContinue(order.task(), result, TaskCheckpoint.SHARED)
                .thenAcceptAsync(
                        continues -> {
                            if (continues) {
                                listener.onTimeUp(order, String.valueOf(result.worker));
                            } else {
                                read(order, result, context.isTrusted(result), arrivedNanos);
                            }
                        },
                        threads);
    }

    /** Answers an empty or malformed result. A worker can delay or fail a single task only in ways that are counted. */
    private void sendEachAlone(QueuedAttempt batch, TaskResultEntry unusable) {
        context.discard(unusable);
        batch.orders.forEach(this::send);
    }

    private Runnable onBatchResult(QueuedAttempt batch, TaskResultEntry whole, BatchResult parts, long now) {
        List<TaskResultEntry> results = parts.results();
        for (int i = 0; i < results.size(); i++) {
            batch.orders.get(i).task().onArrival(results.get(i));
        }
        record(results.size(), whole.ranNanos == null ? 0 : whole.ranNanos, parts.isSplit());
        return () -> {
            List<TaskRunRequest> rest = batch.orders.subList(results.size(), batch.orders.size());
            if (parts.isSplit()) {
                continueAlone(TaskBatch.continuationQueue(batch.entry), rest.get(0));
                int alone = Math.min(rest.size(), 1 + ALONE_AFTER_SPLIT);
                rest.subList(1, alone).forEach(this::send);
                resend(rest.subList(alone, rest.size()));
            } else {
                resend(rest);
            }
            boolean isTrusted = context.isTrusted(whole);
            for (int i = 0; i < results.size(); i++) {
                read(batch.orders.get(i), results.get(i), isTrusted, now);
            }
        };
    }

    /**
     * Gives the running task of a split batch an entry of its own. The worker's take is already waiting for it, so the
     * master's take gets the entry only if that worker is gone.
     */
    private void continueAlone(String queue, TaskRunRequest order) {
        QueuedTaskEntry entry = order.task().newAttempt(queue, "");
        var attempt = new QueuedAttempt(Kind.CONTINUED, List.of(order), entry);
        attempt.begin();
        attempt.sent.send(attempt);
        resendWhenReturned(attempt);
        if (order.task().isStopRequested()) {
            attempt.sent.stop();
        }
    }

    /** Adapts the size of batches, and divides the queued batches that have proved far too large. */
    private void record(int tasks, long nanos, boolean isCutShort) {
        int before = batcher.limit();
        batcher.record(tasks, nanos, isCutShort);
        if (batcher.limit() < before && !watched.isEmpty() && !isDividing.getAndSet(true)) {
            threads.execute(() -> {
                List<TaskRunRequest> orders = recall(oversized());
                isDividing.set(false);
                resend(orders);
            });
        }
    }

    private Stream<QueuedAttempt> oversized() {
        int most = OVERSIZE_FACTOR * batcher.limit();
        return watched(Kind.BATCH).filter(batch -> batch.orders.size() > most);
    }

    private void read(TaskRunRequest order, TaskResultEntry result, boolean isTrusted, long arrivedNanos) {
        order.task().read(result, isTrusted, arrivedNanos).thenAccept(vote -> onVote(order, vote));
    }

    private void onVote(TaskRunRequest order, ResultVote vote) {
        if (vote.isLost()) {
            threads.execute(() -> resend(List.of(order)));
            return;
        }
        if (vote.failure() != null && !vote.isCancellation()) {
            String worker = CandidateWorker.shortName(String.valueOf(vote.result().worker));
            order.task().addHistory("failed on worker " + worker + ": " + vote.describeFailure());
        }
        listener.onOutcome(order, List.of(vote));
    }
}
