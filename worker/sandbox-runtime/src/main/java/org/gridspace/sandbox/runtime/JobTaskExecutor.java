package org.gridspace.sandbox.runtime;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.security.CodeSource;
import java.security.Permission;
import java.security.Permissions;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.PermissionSpec;
import org.gridspace.travel.ResidentStep;
import org.gridspace.travel.Subtasks;
import org.gridspace.travel.TaskLineage;
import org.jspecify.annotations.Nullable;

/**
 * Loads the single job of this sandbox process and runs its tasks. Confined to the task
 * thread after construction.
 */
final class JobTaskExecutor {
    private final SandboxProcessSettings settings;
    private final ThreadGroup group;
    private final LimitClassifier signs;
    private final CapturedOutput output;
    private final List<Permission> granted;
    private final JobSpaceProvider door;
    private final SandboxBatchHost batchHost;
    private @Nullable JobClassLoader loader;
    private @Nullable ProgramStateRestorer program;

    JobTaskExecutor(
            SandboxProcessSettings settings,
            ThreadGroup group,
            LimitClassifier signs,
            CapturedOutput output,
            JobSpaceProvider door)
            throws ReflectiveOperationException {
        this.settings = settings;
        this.group = group;
        this.signs = signs;
        this.output = output;
        this.batchHost = new SandboxBatchHost(output, door::endElement);
        this.door = door;
        this.granted = new ArrayList<>();
        for (PermissionSpec permit : settings.permissions()) {
            granted.add(permission(permit));
        }
    }

    private static Permission permission(PermissionSpec permit) throws ReflectiveOperationException {
        return Class.forName(permit.className())
                .asSubclass(Permission.class)
                .getConstructor(String.class, String.class)
                .newInstance(permit.target(), permit.actions().isEmpty() ? null : permit.actions());
    }

    SandboxBatchHost batchHost() {
        return batchHost;
    }

    ThreadGroup group() {
        return group;
    }

    /** Handles a request and leaves the unsent reply in {@code out}. Halts the process if the job reaches a limit. */
    void handle(Frame frame, FrameOutput out, LimitExitHandler exitHandler) throws IOException {
        JobClassLoader code = loader;
        if (frame.type() == FrameType.LOAD && code == null) {
            load(frame, out);
        } else if (frame.type() == FrameType.ADD_JAR && code != null) {
            addJar(frame, code, out);
        } else if (frame.type() == FrameType.UNLOAD && code != null) {
            loader = null;
            program = null;
            Thread.currentThread().setContextClassLoader(JobTaskExecutor.class.getClassLoader());
            out.begin(FrameType.UNLOADED);
        } else if (frame.type() == FrameType.RUN && code != null) {
            runTask(frame.longNumber(), frame.longNumber(), frame.number(), frame.rest(), out, exitHandler);
        } else if (frame.type() == FrameType.RUN_BATCH && code != null) {
            runBatch(frame, out, exitHandler);
        } else {
            throw new BadFrameException("the sandbox process received an unexpected frame: "
                    + frame.type().name());
        }
    }

    /** Runs tasks for as long as each returns a small value and does nothing else, within the limits of a batch. */
    private void runBatch(Frame frame, FrameOutput out, LimitExitHandler exitHandler) throws IOException {
        long jobHigh = frame.longNumber();
        long jobLow = frame.longNumber();
        int number = frame.number();
        int left = frame.number();
        int maxValueBytes = frame.number();
        int freeBytes = frame.number();
        long deadline = System.nanoTime() + frame.longNumber();
        int valueBytes;
        do {
            runTask(jobHigh, jobLow, number++, Objects.requireNonNull(frame.bytes()), out, exitHandler);
            valueBytes = out.bodyBytes() - Long.BYTES;
            freeBytes -= valueBytes;
        } while (--left > 0
                && out.type() == FrameType.RETURNED
                && valueBytes <= maxValueBytes
                && freeBytes > 0
                && System.nanoTime() - deadline < 0
                && exitHandler.sendAsNext(out));
    }

    private void runTask(
            long jobHigh, long jobLow, int position, byte[] whole, FrameOutput out, LimitExitHandler exitHandler)
            throws IOException {
        ResidentStep step = ResidentStep.of(whole);
        byte[] task = step == null ? whole : step.removeFrom(whole);
        int number = step == null ? position : step.task();
        JobClassLoader code = Objects.requireNonNull(loader);
        output.begin();
        batchHost.setTask(number);
        Subtasks.reset();
        Thread.currentThread().setName("gridspace-task-" + number);
        TaskLineage lineage = TaskLineage.of(task);
        door.open(jobHigh, jobLow, number, lineage, code, settings.resultBytes());
        ProgramStateRestorer state = program == null ? new ProgramStateRestorer(code) : program;
        program = state;
        run(
                new TaskInvocation(
                                lineage.removeFrom(task),
                                jobHigh,
                                jobLow,
                                number,
                                code,
                                state,
                                batchHost,
                                settings.resultBytes(),
                                out)
                        .as(step, whole),
                out,
                exitHandler);
        batchHost.setTask(-1);
        output.end();
    }

    private void load(Frame frame, FrameOutput out) throws BadFrameException {
        String sha256 = frame.text();
        try {
            URL[] program = program(frame);
            byte[] taskDataKey = frame.bytes();
            JobJar code = JobJar.unpack(sha256, frame.rest());
            CodeSource source = code.source();
            Permissions permissions = new Permissions();
            for (Permission permission : granted) {
                permissions.add(permission);
            }
            permissions.setReadOnly();
            ProtectionDomain domain = new ProtectionDomain(source, permissions);
            loader = new JobClassLoader(code, program, domain, new TaskApiClassLoader(door), taskDataKey);
            loader.install();
            if (program.length > 0) {
                EnvironmentApplier.setSystemClassLoader(loader);
            }
            out.begin(FrameType.LOADED);
        } catch (IOException e) {
            out.begin(FrameType.REFUSED).text(String.valueOf(e.getMessage()));
        }
    }

    private static void addJar(Frame frame, JobClassLoader code, FrameOutput out) {
        try {
            if (code.add(JobJar.unpack(frame.text(), frame.rest()))) {
                out.begin(FrameType.LOADED);
            } else {
                out.begin(FrameType.REFUSED).text("its classes or settings differ from those of earlier tasks");
            }
        } catch (IOException e) {
            out.begin(FrameType.REFUSED).text(String.valueOf(e.getMessage()));
        }
    }

    private static URL[] program(Frame frame) throws BadFrameException, MalformedURLException {
        URL[] entries = new URL[frame.number()];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = new File(frame.text()).toURI().toURL(); // The URL of a directory ends with a slash.
        }
        return entries;
    }

    private void run(TaskInvocation call, FrameOutput out, LimitExitHandler exitHandler) {
        long startNanos = System.nanoTime();
        Thread.interrupted();
        Thread.currentThread().setContextClassLoader(call.loader());
        try {
            try {
                call.run();
            } finally {
                if (call.loader().usesSharedObjects()) {
                    SharedHeapBridge.end();
                }
                door.close();
            }
            ResultOutputStream result = call.result();
            result.returnBuffer();
            out.begin(FrameType.RETURNED)
                    .longNumber(System.nanoTime() - startNanos)
                    .rest(result.array(), result.length());
        } catch (Throwable e) { // A task may throw anything, and every throwable is reported to the worker.
            new ExceptionReporter(e, call, signs).write(out, exitHandler);
        }
    }
}
