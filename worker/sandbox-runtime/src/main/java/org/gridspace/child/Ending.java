package org.gridspace.child;

import java.io.IOException;
import java.security.AccessController;
import java.security.PrivilegedAction;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.child.protocol.FrameType;
import org.jspecify.annotations.Nullable;

/**
 * Ends the child when a limit is reached, and tells the worker which one if a request waits for its answer. The task
 * thread sends its replies through here, so that each request gets one answer or one limit, never both. Thread-safe.
 */
final class Ending {
    private final FrameOutput frames;
    private boolean asked; // guarded by this

    /** @param frames of its own, on the stream that the replies go to */
    Ending(FrameOutput frames) {
        this.frames = frames;
    }

    /** The task thread has taken a request. */
    synchronized void asked() {
        asked = true;
    }

    /** Sends the reply to the request. */
    synchronized void answer(FrameOutput reply) throws IOException {
        asked = false;
        reply.send();
    }

    /**
     * Ends the process. Doesn't return.
     *
     * @param limit as in policy files
     * @param detail what to tell people, in one line
     * @param trace where it happened, or null
     */
    void at(String limit, String detail, @Nullable String trace) {
        AccessController.doPrivileged(new PrivilegedAction<@Nullable Void>() {
            @Override
            public @Nullable Void run() {
                tellAndHalt(limit, detail, trace);
                return null;
            }
        });
    }

    private synchronized void tellAndHalt(String limit, String detail, @Nullable String trace) {
        try {
            if (asked) {
                frames.begin(FrameType.LIMIT)
                        .text(limit)
                        .text(detail)
                        .text(trace)
                        .send();
            }
        } catch (IOException e) {
            // nobody listens any more
        } finally {
            Runtime.getRuntime().halt(ChildMain.LIMIT);
        }
    }
}
