package org.gridspace.sandbox.runtime;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * A file for large results that this process has inherited. Each result overwrites the previous one, which costs less
 * than new pages. It uses streams, because an interrupt would close a channel. An instance is confined to the task
 * thread.
 */
final class ResultBuffer {
    private static final Semaphore ANSWERED = new Semaphore(0);
    private static volatile ResultBuffer @Nullable [] all;
    private static volatile int lent;

    private final FileOutputStream out;
    private final FileInputStream position;
    private int length;

    private ResultBuffer(FileDescriptor descriptor) {
        out = new FileOutputStream(descriptor);
        position = new FileInputStream(descriptor);
    }

    /** Takes the inherited files into use, or closes them. Called by the main thread before a job's code is loaded. */
    static void admit(boolean areKept) throws IOException {
        var buffers = new ResultBuffer[SandboxProcessSettings.BUFFERS];
        for (int i = 0; i < buffers.length; i++) {
            buffers[i] = new ResultBuffer(WorkerPipe.descriptor(SandboxProcessSettings.FIRST_BUFFER + i));
            if (!areKept) {
                buffers[i].out.close();
            }
        }
        all = areKept ? buffers : null;
    }

    /** Asks the worker for a buffer, and returns null if the result must take the pipe. */
    static @Nullable ResultBuffer borrow(FrameOutput worker) throws IOException {
        ResultBuffer[] buffers = all;
        if (buffers == null) {
            return null;
        }
        worker.begin(FrameType.WANT_BUFFER).send();
        ANSWERED.acquireUninterruptibly();
        return lent == SandboxProcessSettings.NO_BUFFER ? null : buffers[lent];
    }

    /** Passes the worker's answer to {@link #borrow}. Called by the main thread. */
    static void onLent(int number) {
        lent = number;
        ANSWERED.release();
    }

    /**
     * Writes bytes of a result. Returns false on a full disk or at the limit on the size of a file, and from then on,
     * because the position in the file is no longer known.
     *
     * @param offset 0, or the number of bytes of this result that have been written
     */
    boolean write(int offset, byte[] bytes, int count) throws IOException {
        try {
            if (offset != length && position.skip(offset - length) != offset - length) {
                throw new IOException("cannot rewind the file");
            }
            out.write(bytes, 0, count);
            length = offset + count;
            return true;
        } catch (IOException e) {
            out.close();
            return false;
        }
    }
}
