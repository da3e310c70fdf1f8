package org.gridspace.local.inprocess;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.PendingTaskRequests;
import org.gridspace.sandbox.runtime.protocol.RequestCategory;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.heap.EmptyObjectFactory;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.PerProcessValueCache;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.jspecify.annotations.Nullable;

/**
 * Connects one in-process task to its worker. Messages pass through a queue, instead of the pipe that a sandbox process
 * uses. Thread-safe.
 */
final class InProcessTaskChannel implements TaskRequestChannel {
    private final TaskRequestHandler worker;
    private final Consumer<Message> queue;
    private final ClassLoader program;
    private final PerProcessValueCache processValues;
    private final @Nullable ProgramScope scope;
    private final boolean hasQuorum;
    private final AtomicLong numbers = new AtomicLong();
    private final PendingTaskRequests open = new PendingTaskRequests();
    private final TaskLineage lineage;
    private volatile @Nullable RuntimeException failure;
    private volatile Runnable cleanup = () -> {};

    /** A message from the task to its worker. */
    interface Message {
        void deliverTo(TaskRequestHandler worker) throws BadFrameException;
    }

    /**
     * Creates the channel for one task.
     *
     * @param queue passes messages to the worker's thread
     * @param program the class loader for the job's classes
     * @param scope null if the job allows local changes
     */
    InProcessTaskChannel(
            TaskRequestHandler worker,
            TaskLineage lineage,
            Consumer<Message> queue,
            ClassLoader program,
            PerProcessValueCache processValues,
            @Nullable ProgramScope scope,
            boolean hasQuorum) {
        this.hasQuorum = hasQuorum;
        this.scope = scope;
        this.processValues = processValues;
        this.worker = worker;
        this.lineage = lineage;
        this.queue = queue;
        this.program = program;
    }

    @Override
    public TaskLineage lineage() {
        return lineage;
    }

    @Override
    public boolean hasQuorum() {
        return hasQuorum;
    }

    @Override
    public void failWith(RuntimeException why) {
        failure = why;
    }

    /** Returns the argument of {@link #failWith}, or null if there was no such call. */
    @Nullable
    RuntimeException failure() {
        return failure;
    }

    @Override
    public long jobHigh() {
        return worker.job().getMostSignificantBits();
    }

    @Override
    public long jobLow() {
        return worker.job().getLeastSignificantBits();
    }

    @Override
    public int task() {
        return worker.number();
    }

    @Override
    public boolean isFinished() {
        return open.isFinished();
    }

    @Override
    public long number() {
        return numbers.incrementAndGet();
    }

    @Override
    public boolean tryReserve(long number, RequestCategory category) {
        return open.tryReserve(number, category);
    }

    @Override
    public boolean sendRequest(long number, RequestCategory category, byte[] frame, int length)
            throws InterruptedException {
        boolean runs = open.reserve(number, category);
        sendOneWay(frame, length);
        return runs;
    }

    @Override
    public boolean submit(long number, byte[] task) throws InterruptedException {
        boolean runs = open.reserve(number, RequestCategory.REQUEST);
        enqueue(port -> port.onSubtask(number, task));
        return runs;
    }

    @Override
    public void sendOneWay(byte[] frame, int length) {
        byte[] copy = Arrays.copyOf(frame, length);
        enqueue(port -> port.onRequest(copy));
    }

    @Override
    public void countWaits(int more) {
        enqueue(port -> port.countWaits(more));
    }

    private void enqueue(Message message) {
        if (!open.isFinished()) {
            queue.accept(message);
        }
    }

    /** Delivers the worker's reply to a request. */
    void answered(long number, byte[] frame, int length) {
        open.deliverReply(number, Arrays.copyOf(frame, length));
    }

    @Override
    public byte @Nullable [] await(long number) throws InterruptedException {
        return open.await(number);
    }

    @Override
    public <T extends @Nullable Object> T callSubtask(Callable<T> subtask) throws Exception {
        MutationDetector mutations = scope == null ? null : MutationDetector.ofSubtask(subtask, scope);
        T value = subtask.call();
        String lostChanges = mutations == null ? null : mutations.changes(value);
        if (lostChanges != null) {
            throw new IllegalStateException(lostChanges);
        }
        return value;
    }

    @Override
    public byte[] write(Object object) throws IOException {
        return SharedValueFormat.write(object);
    }

    @Override
    public @Nullable Object read(byte[] bytes) throws IOException, ClassNotFoundException {
        return TaskObjectCodec.readValue(bytes, program, processValues);
    }

    @Override
    public HeapObject make(String type) {
        return EmptyObjectFactory.make(loadProgramClass(type));
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return EmptyObjectFactory.array(loadProgramClass(type), length);
    }

    private Class<?> loadProgramClass(String type) {
        try {
            return Class.forName(type, false, program);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("cannot find the class of a shared object: " + type, e);
        }
    }

    /** Marks the task as finished. No more of its requests reach the space, even from threads that it left running. */
    void end() {
        open.end();
    }

    @Override
    public void cleanUpWith(Runnable action) {
        cleanup = action;
    }

    /** Deletes the temporary folders of the task or element that has ended. */
    void cleanUp() {
        cleanup.run();
    }

    @Override
    public PerProcessValueCache processValues() {
        return processValues;
    }
}
