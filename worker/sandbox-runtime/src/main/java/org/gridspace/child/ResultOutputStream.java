package org.gridspace.child;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.child.protocol.FrameType;
import org.gridspace.child.protocol.SandboxProcessSettings;

/**
 * Streams a task's serialized result to the worker in parts of 1 MiB, so that the whole result does not have to fit
 * into the heap. Confined to the task thread.
 */
final class ResultOutputStream extends BoundedByteStream {
    private final FrameOutput out;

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
            int some = Math.min(end - at, SandboxProcessSettings.RESULT_PART_BYTES - length());
            if (length() + some >= SandboxProcessSettings.LARGE_RESULT_BYTES
                    && buf.length < SandboxProcessSettings.RESULT_PART_BYTES) {
                buf = Arrays.copyOf(buf, SandboxProcessSettings.RESULT_PART_BYTES);
            }
            super.write(bytes, at, some);
            at += some;
            sendIfFull();
        }
    }

    /** Called when the result is complete. Only a short remainder stays in the buffer. */
    void finish() {
        sendIfAtLeast(SandboxProcessSettings.LARGE_RESULT_BYTES);
    }

    private void sendIfFull() {
        sendIfAtLeast(SandboxProcessSettings.RESULT_PART_BYTES);
    }

    private void sendIfAtLeast(int bytes) {
        if (length() < bytes) {
            return;
        }
        try {
            out.begin(FrameType.PART).send(array(), length());
        } catch (IOException e) { // The worker has closed the pipe, and the main thread will halt the process.
            throw new UncheckedIOException(e);
        }
        markSent();
    }
}
