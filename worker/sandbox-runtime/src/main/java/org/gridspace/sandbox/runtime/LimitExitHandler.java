package org.gridspace.sandbox.runtime;

import java.io.IOException;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.jspecify.annotations.Nullable;

/**
 * Halts the sandbox process when the job reaches a limit, and reports the limit to the worker if a request is waiting
 * for a reply. The task thread sends its replies through this class, so each request gets either a reply or a limit
 * report, never both. Thread-safe.
 */
final class LimitExitHandler {
    private final WorkerPipe pipe;
    private final FrameOutput frames;
    private boolean requestStarted; // Guarded by this.

    LimitExitHandler(WorkerPipe pipe) {
        this.pipe = pipe;
        this.frames = new FrameOutput(pipe);
    }

    /** Records that the task thread has started to handle a request. */
    synchronized void requestStarted() {
        requestStarted = true;
    }

    /** Sends the reply to the current request. */
    synchronized void sendReply(FrameOutput reply) throws IOException {
        requestStarted = false;
        send(reply);
    }

    /**
     * Sends the result of a batch's task as {@link FrameType#NEXT}, unless the worker has received another frame during
     * the task. Returns whether it was sent, and so whether the next task must start.
     */
    synchronized boolean sendAsNext(FrameOutput result) throws IOException {
        synchronized (pipe) {
            if (pipe.hasFrameSinceReply()) {
                return false;
            }
            result.setType(FrameType.NEXT);
            send(result);
            return true;
        }
    }

    private void send(FrameOutput reply) throws IOException {
        synchronized (pipe) {
            reply.send();
            pipe.replied();
        }
    }

    /**
     * Reports the limit and halts the process. Does not return.
     *
     * @param limit the name of the limit, as in policy files
     * @param detail a one-line description for users
     * @param trace the stack trace, or null
     */
    synchronized void exitAtLimit(String limit, String detail, @Nullable String trace) {
        try {
            if (requestStarted) {
                frames.begin(FrameType.LIMIT)
                        .text(limit)
                        .text(detail)
                        .text(trace)
                        .send();
            }
        } catch (IOException e) {
            // The worker has closed the pipe.
        } finally {
            Runtime.getRuntime().halt(ChildMain.LIMIT);
        }
    }
}
