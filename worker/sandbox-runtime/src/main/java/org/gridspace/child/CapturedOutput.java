package org.gridspace.child;

import java.io.IOException;
import java.io.OutputStream;
import org.gridspace.child.protocol.ChildSettings;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.child.protocol.FrameType;

/**
 * What a job prints while a task runs: goes to the worker in frames, on the pipe that the replies take, so that all of it is there before the
 * task's reply. What is more than one task may print is left out here, where it costs nobody but the task, and counted. Thread-safe.
 */
final class CapturedOutput extends OutputStream {
    private final FrameOutput frames; // guarded by this, as all below
    private final long most;
    private boolean running;
    private long room;
    private long leftOut;
    private long told;

    /** @param frames of its own, on the stream that the replies go to */
    CapturedOutput(FrameOutput frames, long most) {
        this.frames = frames;
        this.most = most;
    }

    /** A task begins, and may print as much as any. */
    synchronized void begin() {
        running = true;
        room = most;
        leftOut = 0;
        told = 0;
    }

    /** The task is over: what its threads print from now on is nobody's. */
    synchronized void end() throws IOException {
        running = false;
        if (leftOut > told) {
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
        int kept = (int) Math.min(room, length);
        room -= kept;
        for (int done = 0; done < kept; done += ChildSettings.PRINTED) {
            send(bytes, offset + done, Math.min(ChildSettings.PRINTED, kept - done));
        }
        leftOut += length - kept;
        if (leftOut > 2 * told) { // so the worker knows about how much, should the task never end by itself
            send(bytes, 0, 0);
        }
    }

    private void send(byte[] bytes, int offset, int length) throws IOException {
        told = leftOut;
        frames.begin(FrameType.PRINTED)
                .bigNumber(leftOut)
                .rest(bytes, offset, length)
                .send();
    }

    @Override
    public void close() {
        // the pipe stays open for whoever prints next
    }
}
