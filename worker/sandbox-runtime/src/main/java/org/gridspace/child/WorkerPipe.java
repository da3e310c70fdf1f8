package org.gridspace.child;

import java.io.FileDescriptor;
import java.io.FileOutputStream;

/**
 * The pipe from a sandbox process to its worker. A writer holds this object's lock while it sends a message (a frame),
 * and flushes the pipe once per frame.
 */
final class WorkerPipe extends FileOutputStream {
    private boolean hasFrameSinceReply; // Guarded by this.

    WorkerPipe() {
        super(FileDescriptor.out);
    }

    @Override
    public synchronized void flush() {
        hasFrameSinceReply = true;
    }

    /** Records that the frame that was just sent has ended a task or a request. */
    synchronized void replied() {
        hasFrameSinceReply = false;
    }

    /** Returns whether any thread has sent a frame since {@link #replied} was last called. */
    synchronized boolean hasFrameSinceReply() {
        return hasFrameSinceReply;
    }
}
