package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.PendingTaskRequests;
import org.gridspace.sandbox.runtime.protocol.RequestCategory;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.EmptyObjectFactory;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.PerProcessValueCache;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of one running task through the pipe to the worker. Any thread of the job can send a request, and
 * the main thread delivers the replies. After the task has finished, nothing more is sent, even from threads that it
 * left running. Thread-safe.
 *
 * <p>The requesting thread writes its frame while holding the lock on {@code out}, so the job's threads block there
 * when the pipe is full.
 */
final class PipeRequestChannel implements TaskRequestChannel {
    private static final boolean HAS_LITTLE_SPACE = Boolean.getBoolean(SandboxProcessSettings.LITTLE_SPACE);
    private static final Path TEMPORARY =
            Path.of(System.getProperty(SandboxProcessSettings.DISK, System.getProperty("java.io.tmpdir")));

    private final FrameOutput out;
    private final AtomicLong requestNumbers;
    private final long jobHigh;
    private final long jobLow;
    private final int task;
    private final TaskLineage lineage;
    private volatile @Nullable RuntimeException failure;
    private final JobClassLoader loader;
    private final long maxResultBytes;
    private final PendingTaskRequests open = new PendingTaskRequests();
    private volatile @Nullable Runnable cleanup;
    private @Nullable JobSpace space; // Guarded by this, as is the next field.
    private @Nullable HeapPort heap;

    /**
     * Creates the channel for one task. The request counter belongs to the process, and the loader to the job.
     */
    PipeRequestChannel(
            FrameOutput out,
            AtomicLong requestNumbers,
            long jobHigh,
            long jobLow,
            int task,
            TaskLineage lineage,
            JobClassLoader loader,
            long maxResultBytes) {
        this.maxResultBytes = maxResultBytes;
        this.out = out;
        this.requestNumbers = requestNumbers;
        this.jobHigh = jobHigh;
        this.jobLow = jobLow;
        this.task = task;
        this.lineage = lineage;
        this.loader = loader;
    }

    @Override
    public void warn(String warning) {
        loader.warnings().accept(warning);
    }

    @Override
    public TaskLineage lineage() {
        return lineage;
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
        return jobHigh;
    }

    @Override
    public long jobLow() {
        return jobLow;
    }

    @Override
    public int task() {
        return task;
    }

    /**
     * Returns the task's space. The first call loads the codec and creates the space.
     */
    synchronized JobSpace space(Supplier<JobSpace> create) {
        if (space == null) {
            space = create.get();
        }
        return space;
    }

    /** Like {@link #space}, for access to shared objects. */
    synchronized HeapPort heap(Supplier<HeapPort> create) {
        if (heap == null) {
            heap = create.get();
        }
        return heap;
    }

    @Override
    public boolean isFinished() {
        return open.isFinished();
    }

    @Override
    public long number() {
        return requestNumbers.incrementAndGet();
    }

    @Override
    public boolean tryReserve(long number, RequestCategory category) {
        return open.tryReserve(number, category);
    }

    @Override
    public boolean sendRequest(long number, RequestCategory category, byte[] frame, int length)
            throws InterruptedException {
        return open.reserve(number, category) && send(frame, length);
    }

    @Override
    public boolean submit(long number, byte[] task) throws InterruptedException {
        return open.reserve(number, RequestCategory.REQUEST) && send(FrameType.SUBMIT, number, task, task.length);
    }

    @Override
    public boolean sendsFiles() {
        return true;
    }

    @Override
    public boolean sendFile(long number, byte[] bytes, int length) throws InterruptedException {
        return (length > 0 || open.reserve(number, RequestCategory.REQUEST))
                && send(FrameType.FILE, number, bytes, length);
    }

    @Override
    public Path temporaryFolder() {
        return TEMPORARY;
    }

    @Override
    public boolean hasLittleSpace() {
        return HAS_LITTLE_SPACE;
    }

    @Override
    public long maxResultBytes() {
        return maxResultBytes;
    }

    @Override
    public void cleanUpWith(Runnable action) {
        cleanup = action;
    }

    void keepPrograms() throws InterruptedException {
        long number = number();
        if (open.reserve(number, RequestCategory.REQUEST) && send(FrameType.KEEP_PROGRAMS, number, new byte[0], 0)) {
            open.await(number);
        }
    }

    /** Deletes the temporary folders of the task or element that has ended. */
    void cleanUp() {
        Runnable action = cleanup;
        if (action != null) {
            action.run();
        }
    }

    @Override
    public <T extends @Nullable Object> T callSubtask(Callable<T> subtask) throws Exception {
        if (loader.allowsLocalChanges()) {
            return subtask.call();
        }
        MutationDetector mutations = MutationDetector.ofSubtask(subtask, loader.libraries());
        T value = subtask.call();
        String lostChanges = mutations.isWatching() ? mutations.changes(value) : null;
        if (lostChanges != null) {
            throw new IllegalStateException(lostChanges);
        }
        return value;
    }

    @Override
    public byte[] write(Object object) throws Exception {
        return SharedValueSerializer.write(object);
    }

    @Override
    public @Nullable Object read(byte[] bytes) throws Exception {
        return loader.guard().readTrusted(bytes);
    }

    @Override
    public boolean hasQuorum() {
        return loader.hasQuorum();
    }

    @Override
    public boolean isGuardedLibrary(Class<?> type) {
        return loader.guard().isLibrary(type);
    }

    @Override
    public byte[] seal(byte[] serialized, Object value, String purpose, long number) throws IOException {
        return loader.guard().seal(serialized, value, purpose, number);
    }

    @Override
    public byte[] guardHooks(byte[] serialized, Object value) throws IOException {
        return loader.guard().guardHooks(serialized, value);
    }

    @Override
    public @Nullable Object open(byte[] bytes, String purpose, long number) throws Exception {
        return loader.guard().open(bytes, purpose, number);
    }

    @Override
    public HeapObject make(String type) {
        Class<?> found = loadJobClass(type);
        return EmptyObjectFactory.make(found);
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return EmptyObjectFactory.array(loadJobClass(type), length);
    }

    /** Loads a class with the job's class loader. */
    private Class<?> loadJobClass(String type) {
        try {
            return Class.forName(type, false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalArgumentException(
                    "cannot find the class of a shared object: " + type
                            + ". Refer to the class in the task's code, or share an"
                            + " instance of it before submitting the task",
                    e);
        }
    }

    @Override
    public void sendOneWay(byte[] frame, int length) {
        send(frame, length);
    }

    private boolean send(byte[] frame, int length) {
        return send(FrameType.ASK, 0, frame, length);
    }

    private boolean send(FrameType type, long number, byte[] bytes, int length) {
        synchronized (out) {
            if (open.isFinished()) {
                return false;
            }
            try {
                out.begin(type);
                if (type != FrameType.ASK) {
                    out.longNumber(number);
                }
                out.rest(bytes, length).send();
                return true;
            } catch (IOException e) { // The worker has closed the pipe, and the main thread will halt the process.
                return false;
            }
        }
    }

    @Override
    public byte @Nullable [] await(long number) throws InterruptedException {
        return open.await(number);
    }

    /** Delivers a reply, or drops it if no thread is waiting for it. Called by the main thread. */
    void deliverReply(long number, byte[] frame) {
        open.deliverReply(number, frame);
    }

    /**
     * Marks the task as finished. After this method returns, none of its frames is being written or will be written.
     */
    void end() {
        synchronized (out) {
            open.end();
        }
    }

    @Override
    public PerProcessValueCache processValues() {
        return loader.processValues();
    }
}
