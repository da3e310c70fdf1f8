package org.gridspace.grid.dispatch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.dispatch.ResidentProcess.Tenant;
import org.gridspace.grid.resident.ResidentState;
import org.gridspace.job.LocalResult;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.GridFile;
import org.gridspace.travel.ResidentStep;
import org.gridspace.travel.ResidentStep.Kind;
import org.gridspace.travel.value.ResidentCopies.DamagedCopyException;
import org.gridspace.travel.value.ResidentCopies.MissingCopyException;
import org.gridspace.travel.value.ResidentReply;
import org.jspecify.annotations.Nullable;

/**
 * Sends some steps of one resident to its process in one entry, and tells the resident's state how they have ended.
 * Confined to the thread of its dispatch.
 */
final class ResidentExchange {
    private static final String MEMORY_LIMIT = "memory";
    private static final byte[] NO_CONTEXT = {};

    private final Link link;
    private final ResidentProcess process;

    /** Null if the step discards a copy. */
    private final @Nullable Tenant tenant;

    private final long copy;
    private final long firstIndex;
    private final boolean isReplay;
    private final boolean isUntrusted;
    private final List<ResidentCall> calls;
    private final List<byte[]> tasks = new ArrayList<>();
    private long sinceNanos = System.nanoTime();
    private int finished;
    private @Nullable Sent sent;
    private Runnable release = () -> {};

    /**
     * The parts of the dispatch that an exchange uses.
     *
     * @param byAttempt the exchanges that wait for a result
     * @param own runs actions on the thread of the dispatch
     * @param onEnded called when a process is free for its next exchange
     * @param onNoRoom called when a resident cannot be built beside the others of its process
     */
    record Link(
            ResidentDispatch.Job job,
            ResidentDispatch.Parts parts,
            WorkerSelector selector,
            Map<Long, ResidentExchange> byAttempt,
            Executor own,
            Consumer<ResidentProcess> onEnded,
            BiConsumer<Tenant, ResidentProcess> onNoRoom) {}

    private record Sent(QueuedTaskEntry entry, TaskChannel.Attempt attempt) {}

    ResidentExchange(Link link, ResidentProcess process, @Nullable Tenant tenant, long copy, List<ResidentCall> calls) {
        this.link = link;
        this.process = process;
        this.tenant = tenant;
        this.copy = copy;
        this.calls = calls;
        this.firstIndex = tenant == null ? 0 : tenant.state.steps();
        this.isReplay = tenant != null && tenant.state.isReplaying();
        this.isUntrusted = tenant != null && tenant.state.isUntrusted();
    }

    void start() {
        ResidentCall first = calls.getFirst();
        if (first.packed() != null) {
            sendCalls();
            return;
        }
        Object request = Objects.requireNonNullElse(first.state(), tenant == null ? 0 : tenant.state.uncheckedReads());
        // Deserializing a state may use static fields, which only the program's threads can serialize safely.
        byte[] context = tenant != null && first.kind() == Kind.RESTORE
                ? Objects.requireNonNull(tenant.state.firstWaiting().packed()).bytes()
                : NO_CONTEXT;
        CompletableFuture.supplyAsync(() -> link.job().pack(request), link.parts.threads())
                .whenComplete((packed, failure) -> link.own.execute(() -> {
                    if (failure != null) {
                        abort(String.valueOf(failure.getCause()));
                        return;
                    }
                    release = packed.release();
                    tasks.add(step(0, context, packed));
                    send(process.worker.queue(), tasks);
                }));
    }

    private void sendCalls() {
        int total = 0;
        for (ResidentCall call : calls) {
            ResidentCall.Packed packed = Objects.requireNonNull(call.packed());
            int bytes = ResidentStep.BYTES + packed.bytes().length;
            total += bytes;
            boolean fits = link.job().mayBatch() && bytes <= TaskBatch.MAX_ITEM_BYTES && total < TaskBatch.FULL_BYTES;
            if (fits || tasks.isEmpty()) {
                tasks.add(step(tasks.size(), NO_CONTEXT, packed));
            }
            if (!fits) {
                break;
            }
        }
        send(process.worker.queue(), tasks);
    }

    private byte[] step(int position, byte[] context, ResidentCall.Packed packed) {
        ResidentCall call = calls.get(position);
        boolean isChecked = tenant != null && tenant.state.needsCheck(call);
        return new ResidentStep(
                        call.kind(),
                        process.number,
                        call.number(),
                        copy,
                        firstIndex + position,
                        isReplay,
                        isUntrusted,
                        isChecked)
                .prependTo(context, packed.bytes());
    }

    private void send(String queue, List<byte[]> steps) {
        QueuedTaskEntry entry = link.job().newAttempt();
        entry.queue = queue;
        entry.number = calls.get(finished).number();
        entry.count = steps.size() == 1 ? null : steps.size();
        entry.task = steps.size() == 1 ? steps.getFirst() : TaskBatch.encode(steps);
        var current = new Sent(entry, link.parts.channel().open(entry));
        link.byAttempt.put(Objects.requireNonNull(entry.attempt), this);
        link.selector.recordAssignment(process.worker);
        sent = current;
        current.attempt.send(new TaskChannel.Listener() {
            @Override
            public void onLost() {
                onDropped();
            }

            @Override
            public void onDropped() {
                unlessAnswered(current, ResidentExchange.this::end);
            }

            @Override
            public void onRejected(Throwable why) {
                unlessAnswered(current, () -> abort("the space has rejected a call: " + why.getMessage()));
            }
        });
    }

    private void unlessAnswered(Sent attempt, Runnable action) {
        link.own().execute(() -> {
            if (attempt.equals(sent)) {
                closeAttempt(false);
                action.run();
            }
        });
    }

    private void closeAttempt(boolean hasResult) {
        Sent closed = Objects.requireNonNull(sent);
        sent = null;
        closed.attempt.close();
        link.byAttempt.remove(closed.entry.attempt);
        if (hasResult) {
            link.selector.recordResult(process.worker, 0);
        } else {
            link.selector.recordRecall(process.worker, false);
        }
    }

    /** Ends this exchange as soon as no worker leases its entry. */
    void recall() {
        Sent current = sent;
        if (current != null) {
            current.attempt.recallWhenReturned().thenAccept(isRecalled -> {
                if (isRecalled) {
                    unlessAnswered(current, this::end);
                }
            });
        }
    }

    /** Accepts the result of the current attempt. */
    void onResult(TaskResultEntry whole) {
        QueuedTaskEntry entry = Objects.requireNonNull(sent).entry;
        closeAttempt(true);
        process.machine = Objects.requireNonNullElse(whole.machine, process.machine);
        BatchResult parts =
                entry.count == null ? new BatchResult(List.of(whole), false) : BatchResult.of(whole, entry.count);
        if (tenant == null || parts == null) {
            link.parts.threads().execute(() -> link.parts.context().discard(whole));
            if (tenant == null) {
                process.garbage.remove(copy);
            } else {
                tenant.batchLimit = 1;
            }
            end();
            return;
        }
        if (finished == 0 && !TaskBatch.isContinuationQueue(String.valueOf(entry.queue))) {
            int count = parts.results().size();
            tenant.batchLimit = count < tasks.size()
                    ? Math.max(1, count)
                    : Math.clamp(2L * count, tenant.batchLimit, TaskBatch.MAX_TASKS);
        }
        List<@Nullable DispatchedTask> readers = new ArrayList<>();
        calls.subList(finished, finished + parts.results().size()).forEach(call -> readers.add(call.task()));
        CompletableFuture.supplyAsync(() -> read(parts.results(), readers, whole), link.parts.threads())
                .thenCompose(votes -> votes)
                .whenComplete((votes, failure) -> link.own.execute(() -> {
                    if (failure == null) {
                        onRead(tenant, votes, parts.isSplit() ? entry : null);
                    } else {
                        tenant.state.lose("a result cannot be read: " + failure.getCause());
                        end();
                    }
                }));
    }

    private CompletableFuture<List<ResultVote>> read(
            List<TaskResultEntry> results, List<@Nullable DispatchedTask> readers, TaskResultEntry whole) {
        boolean isWorkerTrusted = link.parts.context().isTrusted(whole);
        boolean isTrusted = isWorkerTrusted && (!isUntrusted || calls.getFirst().kind() == Kind.SAVE);
        if (isWorkerTrusted && !isTrusted) {
            moveIntoEntry(whole);
        }
        long now = System.nanoTime();
        List<CompletableFuture<ResultVote>> votes = new ArrayList<>();
        for (TaskResultEntry result : results) {
            DispatchedTask task = readers.get(votes.size());
            if (isCopyLost(result)) {
                link.parts.context().discard(result);
                votes.add(CompletableFuture.completedFuture(ResultVote.lost(result)));
            } else {
                votes.add(task == null ? link.job().read(result, isTrusted) : task.read(result, isTrusted, now));
            }
        }
        return CompletableFuture.allOf(votes.toArray(CompletableFuture[]::new))
                .thenApply(all -> votes.stream().map(CompletableFuture::join).toList());
    }

    /** Loads a result that is in a local file, which the reader for untrusted results would not open. */
    private static void moveIntoEntry(TaskResultEntry result) {
        LocalResult file = has(result, ResultEntry.Kind.STORED) ? LocalResult.in(result) : null;
        if (file == null) {
            return;
        }
        try {
            result.value = Files.readAllBytes(file.path());
            result.kind = ResultEntry.Kind.RETURNED.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            file.delete();
        }
    }

    /** Returns whether a step has no outcome of its own, so that another copy may run it. */
    private static boolean isCopyLost(ResultEntry result) {
        return hasThrown(result, MissingCopyException.class)
                || has(result, ResultEntry.Kind.DIED) && result.limit == null
                || has(result, ResultEntry.Kind.STORAGE_FAILED);
    }

    private static boolean hasThrown(ResultEntry result, Class<?> type) {
        return has(result, ResultEntry.Kind.THREW) && type.getName().equals(result.className);
    }

    /** Returns why a step has failed. The text may come from an untrusted worker. */
    private static String reasonOf(ResultVote vote) {
        return Texts.cleaned(
                Objects.requireNonNullElseGet(vote.result().message, vote::describeFailure), DeathCertificate.MAX_LINE);
    }

    private static boolean has(ResultEntry result, ResultEntry.Kind kind) {
        return kind.toString().equals(result.kind);
    }

    /** @param split the batch if its next step is still running, otherwise null */
    private void onRead(Tenant of, List<ResultVote> votes, @Nullable QueuedTaskEntry split) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
        sinceNanos += TimeUnit.MILLISECONDS.toNanos(millis);
        for (ResultVote vote : votes) {
            if (of.state.isOver() || of.state.copy() != copy) {
                break;
            }
            onOutcome(of, calls.get(finished++), vote, millis);
            millis = 0;
        }
        if (split == null) {
            end();
            return;
        }
        finished = votes.size();
        send(TaskBatch.continuationQueue(split), List.of(tasks.get(finished)));
        recall(); // the worker's take is waiting already, so this succeeds only if the worker is gone
    }

    private void onOutcome(Tenant of, ResidentCall call, ResultVote vote, long millis) {
        ResidentState<ResidentCall> state = of.state;
        ResultEntry result = vote.result();
        boolean hasThrown = has(result, ResultEntry.Kind.THREW);
        ResidentReply reply = ResidentReply.decode(vote.value());
        boolean isBuilding = isReplay || call.kind() == Kind.CREATE;
        if (isBuilding && MEMORY_LIMIT.equals(result.limit) && process.tenants.size() > 1) {
            state.onCopyLost(null);
            link.onNoRoom.accept(of, process);
        } else if (hasThrown(result, MissingCopyException.class)) {
            state.onCopyLost(null);
            process.pauseFor(of);
        } else if (vote.isLost() || call.kind() == Kind.RESTORE && reply == null) {
            state.onCopyLost(reasonOf(vote));
        } else if (hasThrown(result, DamagedCopyException.class)) {
            state.lose(reasonOf(vote));
        } else if (!hasThrown && !has(result, ResultEntry.Kind.RETURNED) && !has(result, ResultEntry.Kind.STORED)) {
            call.deliver(vote);
            state.onAborted(vote.describeFailure());
        } else if (call.kind() == Kind.SAVE) {
            onSaveEnded(of, call, reply, vote.isTrusted(), millis);
        } else if (reply == null) {
            String thrown = "threw " + Objects.hash(result.className, result.message) + ".";
            onFailure(state, call, vote, hasThrown ? thrown : "returned", millis);
        } else {
            process.heapBytes = reply.heapBytes();
            of.bytes = of.bytes < 0 ? Math.max(0, reply.bytes()) : of.bytes;
            call.deliver(new ResultVote(result, reply.value(), null, false, vote.isTrusted()));
            of.pauseTicks = isReplay ? of.pauseTicks : 0;
            of.lossesSeen = process.losses;
            state.onFinished(
                    reply.bytes() < 0 ? null : "returned " + reply.digest() + ".", reply.harmlessReads(), millis);
        }
    }

    private static void onSaveEnded(
            Tenant of, ResidentCall call, @Nullable ResidentReply reply, boolean isTrusted, long millis) {
        if (reply != null
                && reply.value() instanceof Object[] parts
                && parts.length == 2
                && parts[0] instanceof GridFile file
                && parts[1] instanceof String[] inputs) {
            of.bytes = file.size();
            of.state.onSaved(
                    ResidentCall.restoring(call.number(), file, inputs, of.state.history()), isTrusted, millis);
        } else {
            of.state.onNotSaved(reply == null ? 0 : reply.harmlessReads());
        }
    }

    /** Handles a call that has run, but has thrown or has a result that was not read. */
    private void onFailure(
            ResidentState<ResidentCall> state, ResidentCall call, ResultVote vote, String outcome, long millis) {
        Throwable failure = Objects.requireNonNullElseGet(
                vote.failure(), () -> new TaskFailed("the worker has returned a malformed result"));
        call.deliver(new ResultVote(vote.result(), null, failure, false, vote.isTrusted()));
        if (call.kind() == Kind.CREATE && !isReplay) {
            var threw = new TaskResultEntry();
            threw.kind = ResultEntry.Kind.THREW.toString();
            state.end(each -> each.deliver(new ResultVote(threw, null, failure, false, vote.isTrusted())));
        } else {
            state.onFinished(outcome, 0, millis);
        }
    }

    /** Fails the first step, which could not be sent. */
    private void abort(String why) {
        if (tenant == null) {
            process.garbage.remove(copy);
        } else if (!tenant.state.isOver()) {
            calls.get(finished).fail(new TaskFailed(why));
            tenant.state.onAborted(why);
        }
        end();
    }

    private void end() {
        release.run();
        if (tenant != null && tenant.state.copy() != copy) {
            process.garbage.add(copy);
        }
        link.onEnded.accept(process);
    }
}
