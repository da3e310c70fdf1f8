package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.OutputStream;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * Forwards a running task's standard output and standard error to the worker. The output uses the same pipe as the
 * replies, so all of it arrives before the task's reply. Output beyond the per-task limit is counted and dropped in
 * this process, where it slows down only the task. Thread-safe.
 */
final class CapturedOutput extends OutputStream {
    /** The output of a batch's earlier elements. It stays below the excess for which the worker kills the process. */
    private static final long MAX_EARLIER_BYTES = 512 << 10;

    private final FrameOutput frames; // Guarded by this, as are the fields below.
    private final long maxBytes;
    private boolean running;
    private long remainingBytes;
    private volatile long sentBytes;
    private long droppedBytes;
    private long reportedDroppedBytes;

    /** @param frames a writer for this object's exclusive use, on the pipe that carries the replies */
    CapturedOutput(FrameOutput frames, long maxBytes) {
        this.frames = frames;
        this.maxBytes = maxBytes;
    }

    /** Starts capturing for a new task, with the full output limit. */
    synchronized void begin() {
        running = true;
        sentBytes = 0;
        remainingBytes = maxBytes;
        droppedBytes = 0;
        reportedDroppedBytes = 0;
    }

    /** See {@link org.gridspace.travel.batch.BatchHost#renewOutputLimit}. */
    boolean renewLimit() {
        if (sentBytes == 0) {
            return true;
        }
        synchronized (this) {
            remainingBytes = maxBytes - Math.max(0, sentBytes - MAX_EARLIER_BYTES);
            return remainingBytes == maxBytes;
        }
    }

    /** Stops capturing. Anything that the task's threads print afterwards is discarded. */
    synchronized void end() throws IOException {
        running = false;
        if (droppedBytes > reportedDroppedBytes) {
            send(new byte[0], 0, 0);
        }
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (!running) {
            return;
        }
        int kept = (int) Math.min(remainingBytes, length);
        remainingBytes -= kept;
        sentBytes += kept;
        for (int done = 0; done < kept; done += SandboxProcessSettings.MAX_OUTPUT_FRAME_BYTES) {
            send(bytes, offset + done, Math.min(SandboxProcessSettings.MAX_OUTPUT_FRAME_BYTES, kept - done));
        }
        droppedBytes += length - kept;
        if (droppedBytes
                > 2 * reportedDroppedBytes) { // Gives the worker an approximate count in case the task never finishes.
            send(bytes, 0, 0);
        }
    }

    private void send(byte[] bytes, int offset, int length) throws IOException {
        reportedDroppedBytes = droppedBytes;
        frames.begin(FrameType.PRINTED)
                .longNumber(droppedBytes)
                .rest(bytes, offset, length)
                .send();
    }

    @Override
    public void close() {
        // The pipe stays open for later output.
    }
}
