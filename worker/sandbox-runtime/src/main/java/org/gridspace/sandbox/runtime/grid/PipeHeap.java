package org.gridspace.sandbox.runtime.grid;

import java.io.InvalidObjectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.common.Backoff;
import org.gridspace.sandbox.runtime.protocol.RequestCategory;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapFailure.Reason;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.task.heap.TaskGuard;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.heap.HeapReplyTranslator;
import org.jspecify.annotations.Nullable;

/**
 * Gives one task access to its shared objects, over the pipe to the worker. A waiting thread normally sends a blocking
 * request to the space. If the task already has the maximum number of blocking requests pending, the thread instead
 * releases the monitors that the request would have released, and then polls the space. Thread-safe.
 */
final class PipeHeap implements HeapPort {
    private static final Backoff PAUSE_MILLIS = new Backoff(2, 50);

    private final TaskRequestChannel port;
    private final SpaceRequester requester;

    private final TaskGuard guard;

    PipeHeap(TaskRequestChannel port, TaskGuard guard) {
        this.guard = guard;
        this.port = port;
        this.requester = new SpaceRequester(port);
    }

    @Override
    public HeapNews step(HeapStep step) {
        try {
            step.check();
        } catch (IllegalArgumentException e) {
            throw new HeapFailure(Reason.REFUSED, String.valueOf(e.getMessage()), e);
        }
        HeapRequest.Sync request = new HeapRequest.Sync(port.number(), step);
        if (!request.mayWait()) {
            return HeapReplyTranslator.news(call(request, RequestCategory.STEP, false));
        }
        return port.tryReserve(request.sequence(), RequestCategory.WAIT)
                ? waitInSpace(request, true)
                : stepByPolling(step);
    }

    @Override
    public HeapStretch read(HeapReading reading) {
        return HeapReplyTranslator.stretch(
                call(new HeapRequest.ReadHeap(port.number(), reading), RequestCategory.STEP, false));
    }

    private Reply call(HeapRequest request, RequestCategory category, boolean interruptibly) {
        Reply reply = requester.exchange(request, category, interruptibly);
        if (reply == null) {
            throw new HeapFailure(Reason.ENDED, "the task that owns this object has already ended", null);
        }
        return reply;
    }

    /** Waits in the space. An interrupt ends the wait if {@code interruptibly} is true. */
    private HeapNews waitInSpace(HeapRequest.Sync request, boolean interruptibly) {
        Reply reply = call(request, RequestCategory.WAIT, interruptibly);
        return reply
                        instanceof
                        Reply.Withdrawn // Withdrawn before it was sent, so the step must still be applied, without
                // waiting.
                ? step(request.step().after(Long.MAX_VALUE))
                : HeapReplyTranslator.news(reply);
    }

    private HeapNews stepByPolling(HeapStep step) {
        if (step.then() instanceof HeapStep.Await await) {
            List<HeapStep.Monitor> releases = new ArrayList<>(step.releases());
            releases.add(await.monitor());
            step(new HeapStep(
                    step.heap(),
                    step.leaseMillis(),
                    step.epoch(),
                    step.held(),
                    step.changes(),
                    step.signals(),
                    releases,
                    new HeapStep.Nothing(),
                    List.of(),
                    step.holder()));
            boolean interrupted = pause(Math.min(PAUSE_MILLIS.longest(), await.timeoutMillis()));
            try { // Acts as a spurious wakeup, which Java allows.
                return enter(
                        remainder(
                                step,
                                releases,
                                new HeapStep.Enter(await.monitor().node(), Long.MAX_VALUE)),
                        false);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
        HeapNews news = step(step.after(Long.MAX_VALUE));
        if (step.then() instanceof HeapStep.Enter enter && news.token() == 0) {
            return enter(remainder(step, step.releases(), enter), true);
        }
        return news;
    }

    /**
     * Returns a step that only enters a monitor, for use after the rest of the original step has been applied. It keeps
     * the epoch, so that changes since then are still reported.
     */
    private static HeapStep remainder(HeapStep step, List<HeapStep.Monitor> released, HeapStep.Enter enter) {
        List<Long> held = new ArrayList<>(step.held());
        for (HeapStep.Monitor monitor : released) {
            held.remove(monitor.token());
        }
        return new HeapStep(
                step.heap(),
                step.leaseMillis(),
                step.epoch(),
                held,
                List.of(),
                List.of(),
                List.of(),
                enter,
                step.wanted(),
                step.holder());
    }

    /** Enters a monitor by polling, until the monitor is acquired or a waiting request can be sent. */
    private HeapNews enter(HeapStep step, boolean interruptibly) {
        long start = System.nanoTime();
        long pause = PAUSE_MILLIS.first();
        boolean interrupted = false;
        try {
            while (true) {
                HeapStep left = step.after(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
                HeapRequest.Sync request = new HeapRequest.Sync(port.number(), left);
                boolean over = !request.mayWait() || interruptibly && interrupted;
                if (!over && port.tryReserve(request.sequence(), RequestCategory.WAIT)) {
                    return waitInSpace(request, interruptibly);
                }
                HeapNews news = step(step.after(Long.MAX_VALUE));
                if (over || news.token() != 0) {
                    return news;
                }
                interrupted |= pause(pause);
                pause = PAUSE_MILLIS.after(pause);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Sleeps, and returns whether an interrupt ended the sleep. In that case the interrupt status is cleared. */
    private static boolean pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    @Override
    public TaskGuard guard() {
        return guard;
    }

    @Override
    public boolean isOfTask() {
        return true;
    }

    @Override
    public HeapObject make(String type) {
        return port.make(type);
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return port.array(type, length);
    }

    @Override
    public byte[] write(Object value) {
        try {
            return port.write(value);
        } catch (Exception | StackOverflowError e) { // Serialization runs the job's code, which may throw anything.
            throw new IllegalArgumentException("cannot serialize a shared value: " + e, e);
        }
    }

    @Override
    public byte[] seal(HeapId heap, byte[] serialized, Object value) {
        try {
            boolean isOfJob = heap.high() == port.jobHigh() && heap.low() == port.jobLow();
            return port.seal(serialized, value, isOfJob ? TaskDataKey.SHARED_OBJECT : TaskDataKey.NAMED_OBJECT, 0);
        } catch (Exception | StackOverflowError e) { // Serialization runs the job's code, which may throw anything.
            throw new IllegalArgumentException("cannot serialize a shared value: " + e, e);
        }
    }

    @Override
    public @Nullable Object read(byte[] bytes) {
        try {
            return port.open(bytes, TaskDataKey.SHARED_OBJECT, 0);
        } catch (Exception
                | StackOverflowError
                | LinkageError e) { // Deserialization runs the job's code, which may throw anything.
            throw new IllegalArgumentException(reason(e), e);
        }
    }

    /**
     * Explains why a shared value cannot be read. The task's code contains the classes that it references, and as much
     * of the rest of the program as fits.
     */
    private static String reason(Throwable problem) {
        if (problem instanceof UntrustedDataException) {
            return "a shared value was refused: " + problem.getMessage();
        }
        if (problem instanceof ClassNotFoundException) {
            return "the task's code does not include the class " + problem.getMessage()
                    + "; refer to the class in the task, or share an instance of it before submitting the task";
        }
        boolean isLambda =
                problem instanceof InvalidObjectException && problem.getCause() instanceof ReflectiveOperationException;
        return isLambda
                ? "the task's code does not include the shared lambda; share it before submitting the"
                        + " task, or share an instance of a class that the task refers to"
                : "cannot deserialize a shared value: " + problem;
    }
}
