package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * Streams a task's serialized result to the worker in parts of 128 KiB, so that the whole result does not have to fit
 * into the heap, and each part stays in the processor's cache while it is copied. Confined to the task thread.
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
            out.begin(FrameType.PART).send(array(), length());
        } catch (IOException e) { // The worker has closed the pipe, and the main thread will halt the process.
            throw new UncheckedIOException(e);
        }
        markSent();
    }
}
