package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * Streams a task's serialized result to a {@link ResultBuffer} or the worker in parts of 128 KiB, so that the whole result does not have to fit
 * into the heap, and each part stays in the processor's cache while it is copied. Confined to the task thread.
 */
final class ResultOutputStream extends BoundedByteStream {
    private final FrameOutput out;
    private boolean isLarge;
    private @Nullable ResultBuffer buffer;
    private int bufferedBytes;

    ResultOutputStream(int bound, FrameOutput out) {
        super(bound, "the result is larger than the policy's limit of ");
        this.out = out;
    }

    @Override
    public synchronized void write(int b) {
        super.write(b);
        sendIfFull();
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        int at = offset;
        int end = offset + length;
        while (at < end) {
            int some = Math.min(end - at, SandboxProcessSettings.LARGE_RESULT_BYTES - length());
            super.write(bytes, at, some);
            at += some;
            sendIfFull();
        }
    }

    private void sendIfFull() {
        if (length() < SandboxProcessSettings.LARGE_RESULT_BYTES) {
            return;
        }
        try {
            if (!isLarge) {
                isLarge = true;
                buffer = ResultBuffer.borrow(out);
            }
            if (buffer != null && buffer.write(bufferedBytes, array(), length())) {
                bufferedBytes += length();
            } else {
                returnBuffer();
                out.begin(FrameType.PART).send(array(), length());
            }
        } catch (IOException e) { // The worker has closed the pipe, and the main thread will halt the process.
            throw new UncheckedIOException(e);
        }
        markSent();
    }

    /** Gives the buffer back to the worker, if there is one. The rest of the result takes the pipe. */
    synchronized void returnBuffer() throws IOException {
        if (buffer != null) {
            buffer = null;
            out.begin(FrameType.FILLED).number(bufferedBytes).send();
        }
    }
}
