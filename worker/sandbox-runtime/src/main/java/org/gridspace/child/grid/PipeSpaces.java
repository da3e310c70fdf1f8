package org.gridspace.child.grid;

import org.gridspace.child.protocol.AskPort;
import org.gridspace.codec.EntryCodec;
import org.gridspace.task.JobSpace;
import org.gridspace.task.heap.HeapPort;

/** Makes the spaces of tasks; one a process, with the codec that they share. Thread-safe. */
public final class PipeSpaces {
    private final EntryCodec codec = new EntryCodec();

    /** Makes the codec, too. */
    public PipeSpaces() {}

    /** The space of one task. */
    public JobSpace of(AskPort port) {
        return PipeSpace.of(port, codec);
    }

    /** The way of one task to objects that it shares. */
    public HeapPort heapOf(AskPort port) {
        return new PipeHeap(port);
    }
}
