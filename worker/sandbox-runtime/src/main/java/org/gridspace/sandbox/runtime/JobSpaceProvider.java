package org.gridspace.sandbox.runtime;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.travel.TaskLineage;
import org.jspecify.annotations.Nullable;

/**
 * Provides the running task with its {@code JobSpace} and with access to shared objects. The codec is loaded on first
 * use, so a process whose tasks never use the grid does not spend time loading it. Thread-safe.
 */
final class JobSpaceProvider implements Supplier<JobSpace> {
    private final boolean hasPrograms = Boolean.getBoolean(SandboxProcessSettings.PROGRAMS);
    private final FrameOutput out;
    private final AtomicLong requestNumbers = new AtomicLong();
    private volatile @Nullable PipeRequestChannel current;
    private @Nullable PipeSpaceFactory spaces; // Guarded by this.

    JobSpaceProvider(FrameOutput out) {
        this.out = out;
    }

    /**
     * Opens the channel for a task that is starting. A task number of -1 means that the task has no access to the grid.
     */
    @Nullable
    PipeRequestChannel open(
            long jobHigh, long jobLow, int task, TaskLineage lineage, JobClassLoader loader, long maxResultBytes) {
        PipeRequestChannel link = task < 0
                ? null
                : new PipeRequestChannel(out, requestNumbers, jobHigh, jobLow, task, lineage, loader, maxResultBytes);
        current = link;
        return link;
    }

    /** Closes the channel of the current task, and throws if the task must fail whatever its code has done. */
    void close() {
        PipeRequestChannel link = current;
        current = null;
        if (link != null) {
            link.end();
            link.cleanUp();
            RuntimeException failure = link.failure();
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Tells the worker to spare the programs that are running now, where tasks may start any. */
    void keepPrograms() throws InterruptedException {
        if (hasPrograms) {
            link().keepPrograms();
        }
    }

    /** Called when an element of the current task has ended. */
    void endElement() {
        PipeRequestChannel link = current;
        if (link != null) {
            link.cleanUp();
        }
    }

    /** Delivers a reply to the current task. Called by the main thread. */
    void deliverReply(long number, byte[] frame) {
        PipeRequestChannel link = current;
        if (link != null) {
            link.deliverReply(number, frame);
        }
    }

    /** Returns the running task's space. Called with the job's code on the stack. */
    @Override
    public JobSpace get() {
        PipeRequestChannel link = link();
        return link.space(() -> spaces().of(link));
    }

    /** Returns the running task's access to shared objects. Called with the job's code on the stack. */
    HeapPort heap() {
        PipeRequestChannel link = link();
        return link.heap(() -> spaces().heapOf(link, get()));
    }

    private PipeRequestChannel link() {
        PipeRequestChannel link = current;
        if (link == null) {
            throw new IllegalStateException(
                    "a JobSpace is available only inside a running task that a worker took from a space");
        }
        return link;
    }

    private synchronized PipeSpaceFactory spaces() {
        PipeSpaceFactory made = spaces;
        if (made == null) {
            made = new PipeSpaceFactory();
            spaces = made;
        }
        return made;
    }
}
