package org.gridspace.child;

import java.security.AccessControlContext;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.gridspace.child.grid.PipeSpaces;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.HeapPort;
import org.jspecify.annotations.Nullable;

/**
 * Where tasks get their way to the grid. The codec is loaded when the first task asks for it: a child whose tasks never do pays
 * nothing. Thread-safe.
 */
final class GridDoor implements Supplier<JobSpace> {
    private final FrameOutput out;
    private final AtomicLong numbers = new AtomicLong();
    private volatile @Nullable TaskLink current;
    private @Nullable PipeSpaces spaces; // guarded by this

    GridDoor(FrameOutput out) {
        this.out = out;
    }

    /** A task begins; -1 as its number means that it has no way to the grid. */
    @Nullable
    TaskLink open(long jobHigh, long jobLow, int task, AccessControlContext rights, ClassLoader loader) {
        TaskLink link = task < 0 ? null : new TaskLink(out, numbers, jobHigh, jobLow, task, rights, loader);
        current = link;
        return link;
    }

    /** The task that began last is over. */
    void close() {
        TaskLink link = current;
        current = null;
        if (link != null) {
            link.end();
        }
    }

    /** Hands an answer over, called by the main thread. */
    void answered(long number, byte[] frame) {
        TaskLink link = current;
        if (link != null) {
            link.answered(number, frame);
        }
    }

    /** Called with a job's frames on the stack. */
    @Override
    public JobSpace get() {
        TaskLink link = link();
        JobSpace space = link.space();
        return space != null ? space : link.keep(AccessController.doPrivileged(new Making(link)));
    }

    /** The running task's way to objects that it shares. Called with a job's frames on the stack. */
    HeapPort heap() {
        TaskLink link = link();
        HeapPort heap = link.heap();
        return heap != null ? heap : link.keep(AccessController.doPrivileged(new MakingHeap(link)));
    }

    private TaskLink link() {
        TaskLink link = current;
        if (link == null) {
            throw new IllegalStateException(
                    "there is a JobSpace only while a task runs that a grid's worker took from a space");
        }
        return link;
    }

    private synchronized PipeSpaces spaces() {
        PipeSpaces made = spaces;
        if (made == null) {
            CodecClasses.load();
            made = new PipeSpaces();
            spaces = made;
        }
        return made;
    }

    /** Loads classes and makes a space with the runtime's rights; what comes out of it acts with the codec's. */
    private final class Making implements PrivilegedAction<JobSpace> {
        private final TaskLink link;

        Making(TaskLink link) {
            this.link = link;
        }

        @Override
        public JobSpace run() {
            return spaces().of(link);
        }
    }

    /** As {@link Making}. */
    private final class MakingHeap implements PrivilegedAction<HeapPort> {
        private final TaskLink link;

        MakingHeap(TaskLink link) {
            this.link = link;
        }

        @Override
        public HeapPort run() {
            return spaces().heapOf(link);
        }
    }
}
