package org.gridspace.sandbox.runtime;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import sun.misc.Unsafe;

/**
 * The pipe from a sandbox process to its worker. A writer holds this object's lock while it sends a message (a frame),
 * and flushes the pipe once per frame.
 */
final class WorkerPipe extends FileOutputStream {
    private boolean hasFrameSinceReply; // Guarded by this.

    WorkerPipe() {
        super(descriptor(FileDescriptor.out, SandboxProcessSettings.OUTPUT_PIPE));
    }

    /** Opens the pipe in the other direction. */
    static FileInputStream input() {
        return new FileInputStream(descriptor(FileDescriptor.in, SandboxProcessSettings.INPUT_PIPE));
    }

    private static FileDescriptor descriptor(FileDescriptor standard, int moved) {
        return Boolean.getBoolean(SandboxProcessSettings.MOVED_PIPES) ? descriptor(moved) : standard;
    }

    /** Returns the object for a file descriptor that this process has open. */
    static FileDescriptor descriptor(int number) {
        var descriptor = new FileDescriptor();
        try {
            Unsafe unsafe = JdkModuleOpener.unsafe();
            unsafe.putInt(descriptor, unsafe.objectFieldOffset(FileDescriptor.class.getDeclaredField("fd")), number);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java cannot open a file descriptor by its number", e);
        }
        return descriptor;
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
