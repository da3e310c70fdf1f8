package org.gridspace.sandbox.runtime;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * The thread that runs a job's tasks. It receives one frame at a time from the main thread and sends the reply itself.
 */
final class TaskThread extends Thread {
    private final JobTaskExecutor job;
    private final FrameOutput out;
    private final LimitExitHandler exitHandler;

    /** Lets the worker wait for the last output of the programs that a task has started, where it can start any. */
    private final @Nullable FileOutputStream error =
            Boolean.getBoolean(SandboxProcessSettings.UNCONFINED) || Boolean.getBoolean(SandboxProcessSettings.PROGRAMS)
                    ? new FileOutputStream(FileDescriptor.err)
                    : null;

    private volatile @Nullable Frame pendingFrame;

    TaskThread(JobTaskExecutor job, FrameOutput out, LimitExitHandler exitHandler) {
        super(job.group(), null, "gridspace-task", Long.getLong(SandboxProcessSettings.TASK_STACK, 0));
        setDaemon(true);
        this.job = job;
        this.out = out;
        this.exitHandler = exitHandler;
    }

    /** Passes a request to this thread. Called by the main thread; the previous request must have been answered. */
    void submit(Frame frame) throws BadFrameException {
        if (pendingFrame != null) {
            throw new BadFrameException(
                    "the sandbox process received a request from its worker before it had answered the previous one");
        }
        pendingFrame = frame;
        LockSupport.unpark(this);
    }

    @Override
    public void run() {
        try {
            while (true) {
                Frame frame = pendingFrame;
                if (frame == null) {
                    LockSupport.park(this);
                    Thread.interrupted();
                } else {
                    handle(frame);
                }
            }
        } catch (Throwable e) { // Top level of the thread: the process cannot continue without it.
            FatalErrorPrinter.print(e);
        } finally {
            Runtime.getRuntime().halt(ChildMain.BROKEN);
        }
    }

    private void handle(Frame frame) throws IOException {
        exitHandler.requestStarted();
        job.handle(frame, out, exitHandler);
        pendingFrame = null; // Cleared before the reply is sent, because the next request may follow immediately.
        if (error != null && (frame.type() == FrameType.RUN || frame.type() == FrameType.RUN_BATCH)) {
            error.write(SandboxProcessSettings.OUTPUT_ENDS);
        }
        exitHandler.sendReply(out);
    }

    /** See {@link SandboxBatchHost#cancel}. */
    boolean cancel(int task) {
        return job.batchHost().cancel(task);
    }

    /** Returns the position of the running element in its batch. */
    int position() {
        return job.batchHost().position();
    }
}
