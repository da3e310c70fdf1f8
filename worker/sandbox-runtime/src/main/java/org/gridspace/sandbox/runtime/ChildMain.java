package org.gridspace.sandbox.runtime;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameInput;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.task.TaskHost;

/**
 * The entry point of a sandbox process. It reads its settings, restricts its connections if hosts are granted,
 * and then reads frames until the worker closes the pipe.
 *
 * <p>There are two threads. The main thread always reads from the worker, whatever a task is doing, and halts the
 * process as soon as the pipe closes, so a sandbox process never outlives its worker. It also answers pings while a
 * task runs. The task thread belongs to the job's thread group and runs all of the job's code. The job's classes cannot
 * access the main thread or the two pipes.
 *
 * <p>The build turns the lambdas of this package into classes. Linking them would add 30 ms to the start of the process,
 * and would happen while the job's code is on the stack.
 */
public final class ChildMain {
    /** Exit code when the worker has closed the pipe. */
    public static final int WORKER_GONE = 0;
    /** Exit code when the worker or this process violates the protocol. */
    public static final int BROKEN = 4;
    /** Exit code when this process detects that the job has reached a limit. */
    public static final int LIMIT = 5;

    private static final int MAX_FRAME = SandboxProcessSettings.MAX_JAR + 1_024;

    private ChildMain() {}

    /** Runs until the worker closes the pipe. */
    public static void main(String[] args) {
        int code = BROKEN;
        try {
            FrameInput in = new FrameInput(new BufferedInputStream(WorkerPipe.input(), 1 << 16));
            WorkerPipe pipe = new WorkerPipe();
            LimitExitHandler exitHandler = new LimitExitHandler(pipe);
            Frame frame = in.next(MAX_FRAME);
            if (frame != null) {
                JobSpaceProvider spaceProvider = new JobSpaceProvider(new FrameOutput(pipe));
                JobTaskExecutor job = configure(frame, spaceProvider, exitHandler, new FrameOutput(pipe));
                TaskThread tasks = new TaskThread(job, new FrameOutput(pipe), exitHandler);
                serve(tasks, spaceProvider, in, new FrameOutput(pipe));
            }
            code = WORKER_GONE;
            if (Boolean.getBoolean(SandboxProcessSettings.RECORDED)) {
                Runtime.getRuntime().exit(code); // A shutdown hook writes the recording.
            }
        } catch (Throwable e) { // Top level of the process: any failure ends it.
            FatalErrorPrinter.print(e);
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }

    /**
     * Applies the settings in the first frame.
     *
     * @param printed a dedicated writer for task output, on the pipe that carries the replies
     */
    private static JobTaskExecutor configure(
            Frame frame, JobSpaceProvider spaceProvider, LimitExitHandler exitHandler, FrameOutput printed)
            throws Exception {
        if (frame.type() != FrameType.CONFIGURE) {
            throw new BadFrameException("the worker's first message to the sandbox process must contain the settings");
        }
        SandboxProcessSettings settings = SandboxProcessSettings.read(frame);
        LimitClassifier signs =
                new LimitClassifier(settings.grantsBelow(String.valueOf(System.getProperty("java.io.tmpdir"))));
        ThreadGroup group = new JobThreadGroup(exitHandler, signs);
        WorkingDirectory.enter();
        String hosts = System.getProperty(SandboxProcessSettings.HOSTS);
        if (hosts != null) {
            ConnectionGuard.start(hosts);
        }
        TaskHost.install(spaceProvider);
        FileOutputStream error = new FileOutputStream(FileDescriptor.err);
        CapturedOutput output = new CapturedOutput(printed, settings.outputBytes());
        JobTaskExecutor job = new JobTaskExecutor(settings, group, signs, output, spaceProvider);
        PrintStream captured = new PrintStream(output, true, StandardCharsets.UTF_8);
        System.setIn(new ByteArrayInputStream(new byte[0]));
        System.setOut(captured);
        System.setErr(captured);
        error.write((SandboxProcessSettings.OUTPUT_BEGINS + "\n").getBytes(StandardCharsets.UTF_8));
        return job;
    }

    /**
     * Reads and dispatches frames until the pipe closes, or a cancelled task cannot be stopped otherwise.
     *
     * @param out the writer for the main thread's replies; the task thread has its own on the same pipe
     */
    private static void serve(TaskThread tasks, JobSpaceProvider spaceProvider, FrameInput in, FrameOutput out)
            throws IOException, ClassNotFoundException {
        out.begin(FrameType.READY).send();
        Preloader.warmUp();
        boolean tasksStarted = false;
        boolean hasCode = false;
        for (Frame frame = in.next(MAX_FRAME); frame != null; frame = in.next(MAX_FRAME)) {
            if (frame.type() == FrameType.EXAMINE && !hasCode) {
                IsolationProbe.run(frame.number(), out);
            } else if (frame.type() == FrameType.PING) {
                out.begin(FrameType.PONG).longNumber(frame.longNumber()).send();
            } else if (frame.type() == FrameType.LOAD
                    || frame.type() == FrameType.ADD_JAR
                    || frame.type() == FrameType.UNLOAD
                    || frame.type() == FrameType.RUN
                    || frame.type() == FrameType.RUN_BATCH) {
                if (!tasksStarted) {
                    tasksStarted = true;
                    tasks.start();
                }
                hasCode = frame.type() != FrameType.UNLOAD;
                tasks.submit(frame);
            } else if (frame.type() == FrameType.KEEP_BUFFERS && !hasCode) {
                ResultBuffer.admit(frame.number() == 1);
            } else if (frame.type() == FrameType.USE_BUFFER) {
                ResultBuffer.onLent(frame.number());
            } else if (frame.type() == FrameType.SHOW_STACKS) {
                out.begin(FrameType.STACKS).text(ThreadStacks.of(tasks)).send();
            } else if (frame.type() == FrameType.SHOW_POSITION) {
                out.begin(FrameType.POSITION).number(tasks.position()).send();
            } else if (frame.type() == FrameType.CANCEL) {
                if (!tasks.cancel(frame.number())) {
                    return;
                }
            } else if (frame.type() == FrameType.ANSWER && tasksStarted) {
                spaceProvider.deliverReply(frame.longNumber(), frame.rest());
            } else {
                throw new BadFrameException("the sandbox process received an unexpected frame: "
                        + frame.type().name());
            }
        }
    }
}
