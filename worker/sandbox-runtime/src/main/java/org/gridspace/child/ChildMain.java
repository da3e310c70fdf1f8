package org.gridspace.child;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.security.Policy;
import org.gridspace.child.protocol.BadFrame;
import org.gridspace.child.protocol.ChildSettings;
import org.gridspace.child.protocol.ChildSettings.Guard;
import org.gridspace.child.protocol.Frame;
import org.gridspace.child.protocol.FrameInput;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.child.protocol.FrameType;
import org.gridspace.task.TaskHost;

/**
 * Starts a child: takes its settings, raises its guard where it is to have one, and from then on reads frames until its worker is gone.
 *
 * <p>Two threads. The main thread always reads standard input, whatever a task does, and ends the process at once when
 * the pipe ends; so no child outlives its worker. It answers pings, while a task runs too. The task thread belongs to the job's thread group and runs everything
 * of the job's. The job's classes can reach neither the main thread nor the two pipes.
 *
 * <p>No lambda and no string concatenation by {@code invokedynamic} in this package: they would cost a fresh child
 * 30 ms, and link at a moment when a job's frames are on the stack.
 */
public final class ChildMain {
    /** The exit code when the worker's end of the pipe is closed. */
    public static final int WORKER_GONE = 0;
    /** The exit code when the worker breaks the protocol, or the child does. */
    public static final int BROKEN = 4;
    /** The exit code when the job has reached a limit that its child sees by itself. */
    public static final int LIMIT = 5;

    private static final int MAX_FRAME = ChildSettings.MAX_JAR + 1_024;

    private ChildMain() {}

    /** Runs until the worker is gone. */
    public static void main(String[] args) {
        int code = BROKEN;
        try {
            FrameInput in = new FrameInput(new BufferedInputStream(new FileInputStream(FileDescriptor.in), 1 << 16));
            FileOutputStream pipe = new FileOutputStream(FileDescriptor.out);
            Ending ending = new Ending(new FrameOutput(pipe));
            Frame frame = in.next(MAX_FRAME);
            if (frame != null) {
                GridDoor door = new GridDoor(new FrameOutput(pipe));
                Job job = configure(frame, door, ending, new FrameOutput(pipe));
                TaskThread tasks = new TaskThread(job, new FrameOutput(pipe), ending);
                serve(tasks, door, in, new FrameOutput(pipe));
            }
            code = WORKER_GONE;
        } catch (Throwable e) { // the process boundary: whatever it is, the child ends with it
            LastWords.say(e);
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }

    /** @param printed of its own, on the pipe that the replies go to */
    private static Job configure(Frame frame, GridDoor door, Ending ending, FrameOutput printed) throws Exception {
        if (frame.type() != FrameType.CONFIGURE) {
            throw new BadFrame("settings must come first");
        }
        ChildSettings settings = ChildSettings.read(frame);
        LimitSigns signs = new LimitSigns(settings.grantsBelow(String.valueOf(System.getProperty("java.io.tmpdir"))));
        ThreadGroup group = new JobThreads(ending, signs);
        CodeSource own = ChildMain.class.getProtectionDomain().getCodeSource();
        WorkingDirectory.enter();
        if (settings.guard() != Guard.NONE) {
            Warmth.preload(own);
        }
        TaskHost.install(door);
        FileOutputStream error = new FileOutputStream(FileDescriptor.err);
        CapturedOutput output = new CapturedOutput(printed, settings.outputBytes());
        Job job = new Job(settings, group, signs, output, door);
        PrintStream captured = new PrintStream(output, true, StandardCharsets.UTF_8);
        System.setIn(new ByteArrayInputStream(new byte[0]));
        System.setOut(captured);
        System.setErr(captured);
        if (settings.guard() != Guard.NONE) {
            Policy.setPolicy(new RuntimePolicy(own, JobRights.of(settings)));
            System.setSecurityManager(
                    settings.guard() == Guard.ALL
                            ? new JobGuard(group, settings.threads(), settings.files())
                            : new OutwardGuard(group));
        }
        error.write(ChildSettings.OUTPUT_BEGINS.concat("\n").getBytes(StandardCharsets.UTF_8));
        return job;
    }

    /** @param out for the main thread's own answers; the task thread has another one on the same pipe */
    private static void serve(TaskThread tasks, GridDoor door, FrameInput in, FrameOutput out)
            throws IOException, ClassNotFoundException {
        out.begin(FrameType.READY).send();
        Warmth.rehearse();
        boolean tasksStarted = false;
        for (Frame frame = in.next(MAX_FRAME); frame != null; frame = in.next(MAX_FRAME)) {
            if (frame.type() == FrameType.EXAMINE && !tasksStarted) {
                Examination.run(frame.number(), out);
            } else if (frame.type() == FrameType.PING) {
                out.begin(FrameType.PONG).bigNumber(frame.bigNumber()).send();
            } else if (frame.type() == FrameType.LOAD || frame.type() == FrameType.RUN) {
                if (!tasksStarted) {
                    tasksStarted = true;
                    tasks.start();
                }
                tasks.take(frame);
            } else if (frame.type() == FrameType.ANSWER && tasksStarted) {
                door.answered(frame.bigNumber(), frame.rest());
            } else {
                throw new BadFrame("unexpected ".concat(frame.type().name()));
            }
        }
    }
}
