package org.gridspace.local.inprocess;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.gridspace.client.consumer.TestHooks.Point;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.graph.ReadHooks;
import org.gridspace.grid.consume.HandlerTask;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.sandbox.runtime.ThreadStacks;
import org.gridspace.sandbox.runtime.grid.AttemptGuard;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.task.heap.TaskHeaps;
import org.gridspace.travel.ResidentStep;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.batch.BatchHost;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.travel.value.LargeValueCopyCache;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.ResidentCopies;
import org.gridspace.worker.sandbox.TaskReply;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.gridspace.worker.sandbox.TaskRunner;
import org.jspecify.annotations.Nullable;

/**
 * Runs one task on a thread of this process instead of in a sandbox process. Because a thread cannot be killed,
 * stopping the task interrupts the thread, disconnects it from the space and abandons it. Thread-safe.
 */
final class ThreadTaskRunner implements TaskRunner {
    private final InProcessTaskPool threads;
    private final ThreadWorker host;
    private final QueuedTaskEntry entry;
    private final ClassLoader program;
    private final boolean allowsLocalChanges;
    private final boolean hasQuorum;
    private final @Nullable FaultPlan faults;
    private final Runnable giveBack;
    private final @Nullable ResidentStep step;
    private final BlockingQueue<InProcessTaskChannel.Message> messages = new LinkedBlockingQueue<>();
    private final AtomicInteger position = new AtomicInteger();
    private @Nullable Thread thread; // this field and the next are guarded by this
    private boolean isStopped;

    /** The last message of a task, which carries its outcome. */
    private record End(TaskReply reply) implements InProcessTaskChannel.Message {
        @Override
        public void deliverTo(TaskRequestHandler worker) {}
    }

    /**
     * Creates a runner for one task.
     *
     * @param program has the loader of the program's own classes, the same classes that its debugger and tests see
     * @param faults decides whether the task is lost; null if it never is
     * @param giveBack closes this runner and returns the task to its queue
     */
    ThreadTaskRunner(
            InProcessTaskPool threads,
            ThreadWorker host,
            QueuedTaskEntry entry,
            InProcessTaskPool.Program program,
            @Nullable FaultPlan faults,
            Runnable giveBack) {
        this.faults = faults;
        this.giveBack = giveBack;
        this.threads = threads;
        this.host = host;
        this.entry = entry;
        this.step = ResidentStep.of(entry.task);
        this.program = program.loader();
        this.allowsLocalChanges = program.allowsLocalChanges();
        this.hasQuorum = program.hasQuorum();
    }

    @Override
    public TaskReply run(byte[] whole, TaskRequestHandler worker) throws InterruptedException {
        byte[] task = step == null ? whole : step.removeFrom(whole);
        TaskLineage lineage = TaskLineage.of(task);
        var port = new InProcessTaskChannel(
                worker,
                lineage,
                messages::add,
                program,
                threads.processValues(program),
                allowsLocalChanges ? null : threads.scope(program),
                hasQuorum);
        worker.begin(answers(port));
        try {
            threads.execute(() -> runHere(lineage.removeFrom(task), port));
            while (true) {
                InProcessTaskChannel.Message next = messages.take();
                if (next instanceof End end) {
                    return end.reply();
                }
                next.deliverTo(worker);
            }
        } catch (BadFrameException e) {
            return failureReply(
                    new IllegalStateException(
                            "the task sent a request that tasks are not allowed to send: " + e.getMessage(), e),
                    null);
        } finally {
            port.end();
            close();
            worker.end();
        }
    }

    private TaskRequestHandler.ReplyChannel answers(InProcessTaskChannel port) {
        return new TaskRequestHandler.ReplyChannel() {
            @Override
            public void write(long number, byte[] frame, int length) {
                port.answered(number, frame, length);
            }

            @Override
            public boolean isOpen() {
                return !isStopped();
            }

            @Override
            public void kill(String what) {
                stop("the task " + what);
            }
        };
    }

    private void runHere(byte[] task, InProcessTaskChannel port) {
        Thread own = Thread.currentThread();
        ClassLoader before = own.getContextClassLoader();
        if (!enter(own)) {
            return;
        }
        JobSpace space = threads.spaces().of(port);
        own.setContextClassLoader(program);
        CurrentTaskRegistry.begin(space);
        TaskReply reply = null;
        try {
            reply = executeTask(task, port);
            RuntimeException failure = port.failure();
            if (failure != null) {
                reply = replyFor(failure, null);
            }
        } finally {
            port.cleanUp();
            CurrentTaskRegistry.end(space);
            own.setContextClassLoader(before);
            leave();
            messages.add(new End(
                    reply == null
                            ? failureReply(new IllegalStateException("the task's thread terminated unexpectedly"), null)
                            : reply));
        }
    }

    private synchronized boolean enter(Thread own) {
        thread = isStopped ? null : own;
        return !isStopped;
    }

    /** Detaches the thread from this task and clears its interrupt status, so that it can run another task. */
    private synchronized void leave() {
        thread = null;
        Thread.interrupted();
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // anything that a task throws is reported as its result
    private TaskReply executeTask(byte[] task, InProcessTaskChannel port) {
        Object body;
        var generators = new GeneratorCopies();
        LargeValueCopyCache stored = threads.storedCopies(program);
        MutationDetector mutations = allowsLocalChanges ? null : new MutationDetector(threads.scope(program), stored);
        port.processValues().beginTask();
        try {
            if (step != null) {
                residents().begin(step);
            }
            boolean ownsValues = step != null && step.ownsValues();
            body = read(task, port, generators, ownsValues ? null : mutations);
            if (ownsValues) {
                stored.giveAway();
            }
            if (mutations != null) {
                mutations.start();
            }
        } catch (ResidentCopies.MissingCopyException e) {
            return failureReply(e, null);
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            return new TaskReply.NotLoadable(String.valueOf(e.getMessage()), e.toString());
        }
        try {
            loseIfPlanned(Point.BEFORE_HANDLER, body);
            Object value = null;
            if (step != null) {
                value = residents().run(step, body);
            } else if (body instanceof MapBatch batch) {
                IntConsumer beforeElement = faults == null
                        ? index -> {}
                        : guarded(faults.lostRunsOf(batch, () -> read(task, port, new GeneratorCopies(), null)));
                beforeElement.accept(0);
                value = host.reporting(batch).call(hostOf(batch, port, beforeElement));
            } else if (body instanceof Callable<?> callable) {
                value = entry.subtask == null && !(body instanceof HandlerTask)
                        ? host.report(callable.call())
                        : callable.call();
            } else if (body instanceof Runnable runnable) {
                runnable.run();
            }
            loseIfPlanned(Point.BEFORE_COMMIT, body);
            if (mutations != null) {
                stored.endTask();
                String lostChanges = mutations.changes(value, generators, port.processValues());
                if (lostChanges != null) {
                    throw new IllegalStateException(lostChanges);
                }
            }
            return new TaskReply.Returned(bytes(value, body));
        } catch (Throwable thrown) {
            return replyFor(thrown, body);
        }
    }

    private ResidentCopies residents() {
        return host.residents(Objects.requireNonNull(entry.job), () -> threads.newResidents(program));
    }

    private TaskReply replyFor(Throwable thrown, @Nullable Object body) {
        try {
            return failureReply(thrown, bytes(thrown, body));
        } catch (IOException e) {
            return failureReply(thrown, null); // not serializable: report only its description
        }
    }

    /** Lets the lost runs of an element fail the task if they have changed shared state, as on a real worker. */
    private static IntConsumer guarded(IntConsumer lostRuns) {
        AttemptGuard guard = PipeSpaceFactory.guardOf(JobSpace.current());
        return index -> {
            MemoryOrder.release();
            long before = guard.changes();
            lostRuns.accept(index);
            MemoryOrder.release();
            if (guard.changes() != before) {
                throw guard.failAsRerun();
            }
        };
    }

    private @Nullable Object read(
            byte[] task, InProcessTaskChannel port, GeneratorCopies generators, @Nullable MutationDetector mutations)
            throws IOException, ClassNotFoundException {
        if (TaskEnvelope.isEnvelope(task)) {
            int number = entry.number == null ? 0 : entry.number;
            return TaskObjectCodec.read(
                    task, program, number, threads.storedCopies(program), port.processValues(), generators, mutations);
        }
        Object subtask = port.read(task);
        if (mutations != null && subtask != null) {
            mutations.watchSubtask(subtask);
        }
        return subtask;
    }

    private void loseIfPlanned(Point point, @Nullable Object body) throws InterruptedException {
        if (faults != null && faults.losesTask(point, entry, body)) {
            MemoryOrder.release(); // the program already sees the changes, so they need their mark
            giveBack.run();
            throw new InterruptedException("the task was lost"); // the worker ignores the outcome of a stopped task
        }
    }

    private BatchHost hostOf(MapBatch batch, InProcessTaskChannel port, IntConsumer beforeElement) {
        return new BatchHost() {
            @Override
            public void endElement() {
                port.cleanUp();
                position.lazySet(position.get() + 1);
                beforeElement.accept(position.get());
            }

            @Override
            public @Nullable Object copy(Object result) throws IOException {
                return BatchHost.copy(result, TaskOutcomeSerializer.hooksOf(batch), program, ReadHooks.TRUSTING);
            }
        };
    }

    private byte[] bytes(@Nullable Object value, @Nullable Object task) throws IOException {
        UUID job = Objects.requireNonNull(entry.job);
        byte[] bytes = ReferencedSharedObjects.inResult(() -> TaskHeaps.send(
                job.getMostSignificantBits(),
                job.getLeastSignificantBits(),
                () -> task == null ? TaskOutcomeSerializer.of(value) : TaskOutcomeSerializer.ofTask(value, task)));
        return bytes.length > QueuedTaskEntry.MAX_BYTES && entry.subtask == null
                ? TaskOutcomeSerializer.ofPlaceholder(LargeResult.of(bytes, threads), bytes.length)
                : bytes;
    }

    private static TaskReply failureReply(Throwable thrown, byte @Nullable [] serialized) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return new TaskReply.Threw(thrown.getClass().getName(), thrown.getMessage(), trace.toString(), serialized);
    }

    @Override
    public void showPosition(IntConsumer receiver) {
        messages.add(worker -> receiver.accept(position.get()));
    }

    @Override
    public synchronized long processorNanos() {
        return thread == null ? 0 : InProcessTaskPool.processorNanos(thread);
    }

    @Override
    public synchronized boolean isComputing() {
        return thread != null && thread.getState() == Thread.State.RUNNABLE;
    }

    @Override
    public synchronized void showStacks(Consumer<String> receiver) {
        Thread running = thread;
        if (running != null) {
            messages.add(worker -> receiver.accept(ThreadStacks.ofOne(running).replace("\t", "    ")));
        }
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    @Override
    public void close() {
        stop("the task was stopped");
    }

    private synchronized void stop(String why) {
        if (!isStopped) {
            isStopped = true;
            messages.add(new End(new TaskReply.Threw(IllegalStateException.class.getName(), why, why, null)));
            if (thread != null) {
                thread.interrupt();
            }
        }
    }
}
