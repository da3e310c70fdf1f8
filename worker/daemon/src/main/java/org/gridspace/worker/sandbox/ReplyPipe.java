package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;

/**
 * Writes the replies to a task's requests to the input pipe of the task's sandbox process. Other classes also write to
 * that pipe. Thread-safe.
 */
final class ReplyPipe implements TaskRequestHandler.ReplyChannel {
    private static final Logger LOG = System.getLogger(ReplyPipe.class.getName());

    /** A broken pipe is no reason to kill: the process is usually exiting, and its exit tells why. Deadlines end any other. */
    private static final String BROKEN = "Cannot write to a sandbox process, which has closed its input";

    private final FrameOutput out;
    private final ExitState exitState;

    ReplyPipe(OutputStream pipe, ExitState exitState) {
        this.out = new FrameOutput(pipe);
        this.exitState = exitState;
    }

    @Override
    public synchronized void write(long number, byte[] frame, int length) throws IOException {
        out.begin(FrameType.ANSWER).longNumber(number).rest(frame, length).send();
    }

    @Override
    public boolean isOpen() {
        return exitState.isOpen();
    }

    @Override
    public void kill(String what) {
        exitState.kill(new ExitReason(what));
    }

    /** Asks the process where its task is, with a frame that has no content. May block. */
    synchronized void ask(FrameType question) {
        try {
            out.begin(question).send();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, BROKEN, e);
        }
    }

    /** Tells the process that a task has been cancelled. May block. */
    synchronized void cancel(int task) {
        try {
            out.begin(FrameType.CANCEL).number(task).send();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, BROKEN, e);
        }
    }
}
