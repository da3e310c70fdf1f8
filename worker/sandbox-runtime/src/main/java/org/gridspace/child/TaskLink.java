package org.gridspace.child;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.security.AccessControlContext;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.child.protocol.AskPort;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.child.protocol.FrameType;
import org.gridspace.child.protocol.OpenRequests;
import org.gridspace.child.protocol.Place;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.task.heap.HollowObjects;
import org.jspecify.annotations.Nullable;

/**
 * One running task's way through the pipe: any thread of the job asks, the main thread hands the answers over. Once the task is
 * over, nothing of it gets into the pipe any more, not even from a thread that it left behind. Thread-safe.
 *
 * <p>Frames are written with {@code out} locked, by whoever asks; when the pipe is full, the job's threads wait there.
 */
final class TaskLink implements AskPort {
    private final FrameOutput out;
    private final AtomicLong numbers;
    private final long jobHigh;
    private final long jobLow;
    private final int task;
    private final AccessControlContext rights;
    private final ClassLoader loader;
    private final OpenRequests open = new OpenRequests();
    private @Nullable JobSpace space; // guarded by this, as the next
    private @Nullable HeapPort heap;

    /** A link for one task; the numbers are the process's, rights and loader the job's. */
    TaskLink(
            FrameOutput out,
            AtomicLong numbers,
            long jobHigh,
            long jobLow,
            int task,
            AccessControlContext rights,
            ClassLoader loader) {
        this.out = out;
        this.numbers = numbers;
        this.jobHigh = jobHigh;
        this.jobLow = jobLow;
        this.task = task;
        this.rights = rights;
        this.loader = loader;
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

    /** What the task sees of this; null if it hasn't asked for it yet. */
    synchronized @Nullable JobSpace space() {
        return space;
    }

    /** Keeps what the task sees of this, if nothing is kept yet; answers what is. */
    synchronized JobSpace keep(JobSpace made) {
        JobSpace kept = space;
        if (kept == null) {
            kept = made;
            space = made;
        }
        return kept;
    }

    /** Its way to shared objects; null if it hasn't asked for it yet. */
    synchronized @Nullable HeapPort heap() {
        return heap;
    }

    /** Keeps its way to shared objects, if none is kept yet; answers the one that is. */
    synchronized HeapPort keep(HeapPort made) {
        HeapPort kept = heap;
        if (kept == null) {
            kept = made;
            heap = made;
        }
        return kept;
    }

    @Override
    public long number() {
        return numbers.incrementAndGet();
    }

    @Override
    public boolean enter(long number, Place place) {
        return open.tryEnter(number, place);
    }

    @Override
    public boolean ask(long number, Place place, byte[] frame, int length) throws InterruptedException {
        return open.enter(number, place) && send(frame, length);
    }

    @Override
    public boolean submit(long number, byte[] task) throws InterruptedException {
        return open.enter(number, Place.REQUEST) && send(FrameType.SUBMIT, number, task, task.length);
    }

    @Override
    public <T extends @Nullable Object> T call(Callable<T> ofJob) throws Exception {
        try {
            return AccessController.doPrivileged(new OfJob<>(ofJob), rights);
        } catch (PrivilegedActionException e) {
            throw e.getException();
        }
    }

    @Override
    public byte[] write(Object object) throws Exception {
        return call(new Writing(object));
    }

    @Override
    public @Nullable Object read(byte[] bytes) throws Exception {
        return call(new Reading(bytes, loader));
    }

    @Override
    public HeapObject make(String type) {
        return AccessController.doPrivileged(new Hollowing(jobs(type)));
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return HollowObjects.array(jobs(type), length);
    }

    /** A class that the job sees. */
    private Class<?> jobs(String type) {
        try {
            return Class.forName(type, false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalArgumentException(
                    "a shared object's class isn't here: "
                            .concat(type)
                            .concat(
                                    ". Name it in the task's code, or submit the task when an object of it is shared already"),
                    e);
        }
    }

    /** With the runtime's rights, as the constructor may be hidden; what the job's class does as it is initialized has the job's. */
    private static final class Hollowing implements PrivilegedAction<HeapObject> {
        private final Class<?> type;

        Hollowing(Class<?> type) {
            this.type = type;
        }

        @Override
        public HeapObject run() {
            return HollowObjects.make(type);
        }
    }

    private static final class Writing implements Callable<byte[]> {
        private final Object object;

        Writing(Object object) {
            this.object = object;
        }

        @Override
        public byte[] call() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new TaskOutput(bytes)) {
                out.writeObject(object);
            } catch (NotSerializableException e) {
                return ProgramObjects.write(object, e);
            }
            return bytes.toByteArray();
        }
    }

    private static final class Reading implements Callable<@Nullable Object> {
        private final byte[] bytes;
        private final ClassLoader loader;

        Reading(byte[] bytes, ClassLoader loader) {
            this.bytes = bytes;
            this.loader = loader;
        }

        @Override
        public @Nullable Object call() throws IOException, ClassNotFoundException {
            if (ProgramObjects.areIn(bytes)) {
                return ProgramObjects.read(bytes, loader);
            }
            try (TaskInput in = new TaskInput(bytes, loader)) {
                return in.readObject();
            }
        }
    }

    /** By itself, so that no other code stands between the rights and the job. */
    private static final class OfJob<T extends @Nullable Object> implements PrivilegedExceptionAction<T> {
        private final Callable<T> body;

        OfJob(Callable<T> body) {
            this.body = body;
        }

        @Override
        public T run() throws Exception {
            return body.call();
        }
    }

    @Override
    public void tell(byte[] frame, int length) {
        send(frame, length);
    }

    private boolean send(byte[] frame, int length) {
        return send(FrameType.ASK, 0, frame, length);
    }

    private boolean send(FrameType type, long number, byte[] bytes, int length) {
        synchronized (out) {
            if (open.isOver()) {
                return false;
            }
            try {
                out.begin(type);
                if (type == FrameType.SUBMIT) {
                    out.bigNumber(number);
                }
                out.rest(bytes, length).send();
                return true;
            } catch (IOException e) { // the worker is gone, and the main thread ends the process
                return false;
            }
        }
    }

    @Override
    public byte @Nullable [] await(long number) throws InterruptedException {
        return open.await(number);
    }

    /** Hands an answer over, called by the main thread; one that nobody waits for is dropped. */
    void answered(long number, byte[] frame) {
        open.answered(number, frame);
    }

    /** The task is over. When this returns nothing of it is being written, and nothing will be. */
    void end() {
        synchronized (out) {
            open.end();
        }
    }
}
