package org.gridspace.sandbox.runtime.grid;

import org.gridspace.codec.EntryCodec;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.HeapPort;

/**
 * Creates the {@code JobSpace} of each task. There is one instance per process, and all its spaces share one codec.
 * Thread-safe.
 */
public final class PipeSpaceFactory {
    private final EntryCodec codec = new EntryCodec();

    /** Creates the factory and its codec. */
    public PipeSpaceFactory() {}

    /** Creates the space of one task. */
    public JobSpace of(TaskRequestChannel port) {
        return PipeSpace.of(port, codec);
    }

    /** Creates one task's access to shared objects. */
    public HeapPort heapOf(TaskRequestChannel port, JobSpace space) {
        return new PipeHeap(port, guardOf(space));
    }

    /** Returns the guard of the task for which {@link #of} has created a space. */
    public static AttemptGuard guardOf(JobSpace space) {
        return ((PipeSpace) space).guard();
    }
}
