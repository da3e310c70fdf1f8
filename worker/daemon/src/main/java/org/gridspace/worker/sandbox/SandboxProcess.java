package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.gridspace.policy.Resource;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameInput;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * A sandbox process that runs the tasks of one job, one at a time. Confined to one borrower's thread at a time;
 * {@link #close} and {@link #isAlive} may be called from any thread.
 */
public final class SandboxProcess implements TaskRunner {
    private static final Duration START_TIMEOUT =
            DiagnosticOptions.hasDebugger() ? Duration.ofDays(1) : Duration.ofMinutes(2);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(15);
    private static final int SMALL_FRAME = 1 << 16;

    private final Process process;
    private final SandboxProcessContext context;
    private final FrameOutput out;
    private final ProcessLivenessTracker heartbeat;
    private final ExitState exitState;
    private final CpuTimeReader cpuTime;
    private final CpuBudget cpuBudget;
    private final StackRequests stacks;
    private final CallSupervisor calls;
    private @Nullable TaskRequestHandler currentPort;
    private long aheadSinceNanos; // the start of the task that runAhead has left running
    private long reportedNanos;
    private final ResultParts parts;
    private final ResultBufferFiles buffers;
    private Duration loaded = Duration.ZERO; // load time, charged to the first task
    private volatile @Nullable ResourceUsageMonitor usageMonitor; // set on load if usage is measured from outside
    private volatile @Nullable SharedMemoryLimit sharedMemory; // set if the process has a control group
    private @Nullable StartedPrograms programs; // set on load if tasks may start any
    private volatile @Nullable Runnable whenClosed;
    private volatile Consumer<TaskReply.Threw> onException = threw -> {};
    private volatile BooleanSupplier seesInputs = () -> true;

    /** Wraps a process that was just started. */
    SandboxProcess(Process process, SandboxProcessContext context, ResultBufferFiles buffers) {
        this.buffers = buffers;
        this.process = process;
        this.context = context;
        this.out = new FrameOutput(process.getOutputStream());
        this.cpuTime = new CpuTimeReader(process.toHandle(), context.profile().runsPrograms());
        this.heartbeat = new ProcessLivenessTracker(new FrameOutput(process.getOutputStream()));
        this.exitState = new ExitState(process, context, heartbeat);
        this.parts = new ResultParts(
                context.settings().resultBytes(), context.profile().limit(Resource.RESULT_FILES), exitState);
        this.stacks = new StackRequests(new ReplyPipe(process.getOutputStream(), exitState), context.watchdog());
        this.calls = new CallSupervisor(
                new FrameInput(process.getInputStream()), context, heartbeat, exitState, cpuTime, stacks);
        this.cpuBudget = new CpuBudget(cpuTime, context.profile().cpuTime().toNanos());
    }

    /** Returns the context that all processes of the sandbox share. */
    SandboxProcessContext context() {
        return context;
    }

    /** Configures a newly started process and waits until its security restrictions are in place. */
    void begin() throws SandboxProcessDiedException {
        context.watchdog().add(this);
        exchange(
                context.settings().write(out),
                SandboxCall.request(START_TIMEOUT, "was not ready"),
                SMALL_FRAME,
                FrameType.READY);
        cpuTime.started();
    }

    /** Has the kernel limit the memory and the threads of a process that is ready. */
    void confine(DelegatedCgroup cgroup, String name) {
        exitState.explainKillsBy(cgroup.confine(process, name, new KernelLimits(context.profile())));
        sharedMemory = cgroup.shared();
    }

    /** Sets the check behind {@link #seesInputs}. */
    void checkInputsBy(BooleanSupplier check) {
        seesInputs = check;
    }

    /**
     * Returns false if the input directory has been deleted since the process started. The process cannot see a
     * directory that was created in its place.
     */
    public boolean seesInputs() {
        return seesInputs.getAsBoolean();
    }

    /** Returns whether an unused process still responds to a ping. */
    boolean respondsToPing() {
        long number = System.nanoTime();
        try {
            Frame pong = exchange(
                    out.begin(FrameType.PING).longNumber(number),
                    SandboxCall.request(PING_TIMEOUT, "did not respond"),
                    SMALL_FRAME,
                    FrameType.PONG);
            return pong.longNumber() == number;
        } catch (SandboxProcessDiedException | BadFrameException e) {
            return false;
        }
    }

    /**
     * Returns the resources outside the sandbox that an unused process can reach. {@code port} is the port of a
     * listener on the worker's loopback address.
     */
    List<String> examine(int port) throws SandboxProcessDiedException {
        Frame frame = exchange(
                out.begin(FrameType.EXAMINE).number(port),
                SandboxCall.request(START_TIMEOUT, "did not finish its isolation check"),
                SMALL_FRAME,
                FrameType.EXAMINED);
        try {
            return FailureFrames.findings(frame);
        } catch (BadFrameException e) {
            throw exitState.protocolViolation(e);
        }
    }

    /**
     * Makes a process that has run only the worker's own probe ready to load a job. A process that has run a job's code
     * must never be reused.
     */
    void unloadProbe() throws SandboxProcessDiedException {
        exchange(
                out.begin(FrameType.UNLOAD),
                SandboxCall.request(PING_TIMEOUT, "did not respond"),
                SMALL_FRAME,
                FrameType.UNLOADED);
        usageMonitor = null;
    }

    /** Returns the ID of the outermost process. Killing that process also kills the processes inside it. */
    public long pid() {
        return process.pid();
    }

    /** Returns whether the process is running and may be given more work. */
    public boolean isAlive() {
        return exitState.isOpen() && !cpuBudget.isExhausted();
    }

    /** Returns the CPU time used so far, in nanoseconds. A call takes about 100 µs. */
    @Override
    public long processorNanos() {
        return cpuTime.nanos();
    }

    @Override
    public long peakMemoryBytes() {
        return ProcessMemory.peakBytes(cpuTime.processes());
    }

    /**
     * Returns whether any thread of the process is running or runnable. Slightly more expensive than
     * {@link #processorNanos}.
     */
    @Override
    public boolean isComputing() {
        return cpuTime.isComputing();
    }

    /**
     * Returns the last lines that the tasks printed. The text is untrusted; it is truncated and stripped of control
     * characters.
     */
    public List<String> lastOutput() {
        return exitState.lastOutput();
    }

    /** Like {@link #load(String, byte[], List)}, for a self-contained jar. */
    public void load(String sha256, byte[] jar) throws SandboxProcessDiedException {
        load(sha256, jar, List.of());
    }

    /**
     * Loads the job's code into the process. Must be called exactly once, before the first task. The loading time
     * counts toward that task's wall time.
     *
     * @param sha256 the jar's SHA-256 hash in hexadecimal, which the process verifies
     * @param jar the jar, at most {@link SandboxProcessSettings#MAX_JAR} bytes
     * @param program the class path of the job's program, as seen by the sandbox process; classes in the jar take
     *     precedence
     * @throws SandboxProcessDiedException if the process exited, or rejected the jar, in which case it is killed
     */
    public void load(String sha256, byte[] jar, List<Path> program) throws SandboxProcessDiedException {
        load(sha256, jar, program, null, false);
    }

    /**
     * Like {@link #load(String, byte[], List)}. A job that trusts this worker also gets its key for task data.
     *
     * @param isOwn whether the tasks provably come from this worker's owner, which lets them keep the buffers for results
     */
    public void load(String sha256, byte[] jar, List<Path> program, byte @Nullable [] taskDataKey, boolean isOwn)
            throws SandboxProcessDiedException {
        try {
            buffers.admit(isOwn, out);
        } catch (IOException e) {
            throw exitState.awaitDeath();
        }
        loadCode(sha256, jar, program, taskDataKey);
    }

    /** Loads the worker's own probe, which leaves the buffers for results to the job that follows it. */
    void loadProbe(String sha256, byte[] jar) throws SandboxProcessDiedException {
        loadCode(sha256, jar, List.of(), null);
    }

    private void loadCode(String sha256, byte[] jar, List<Path> program, byte @Nullable [] taskDataKey)
            throws SandboxProcessDiedException {
        if (jar.length > SandboxProcessSettings.MAX_JAR) {
            throw new IllegalArgumentException("the jar is too large: " + jar.length + " bytes");
        }
        programs = context.profile().runsPrograms() ? new StartedPrograms(process.toHandle()) : null;
        ResourceUsageMonitor.Layout measured = context.measured();
        if (measured != null) {
            usageMonitor = new ResourceUsageMonitor(
                    process.toHandle(), cpuTime, context, measured, exitState, programs, buffers);
        }
        SandboxCall loading = SandboxCall.task(context.profile(), Duration.ZERO);
        FrameOutput request = out.begin(FrameType.LOAD).text(sha256).number(program.size());
        program.forEach(place -> request.text(place.toString()));
        request.bytes(taskDataKey);
        Frame reply =
                exchange(request.rest(jar, jar.length), loading, SMALL_FRAME, FrameType.LOADED, FrameType.REFUSED);
        if (reply.type() == FrameType.REFUSED) {
            try {
                exitState.kill(new ExitReason("rejected the job's jar: " + reply.text()));
            } catch (BadFrameException e) {
                throw exitState.protocolViolation(e);
            }
            throw exitState.awaitDeath();
        }
        loaded = loading.age();
    }

    /** Adds another jar of the loaded job. Returns false if the jar's tasks need another process. */
    public boolean addJar(String sha256, byte[] jar) throws SandboxProcessDiedException {
        FrameOutput request = out.begin(FrameType.ADD_JAR).text(sha256).rest(jar, jar.length);
        SandboxCall adding = SandboxCall.request(PING_TIMEOUT, "did not respond");
        return exchange(request, adding, SMALL_FRAME, FrameType.LOADED, FrameType.REFUSED)
                        .type()
                == FrameType.LOADED;
    }

    @Override
    public void cancel(int task) {
        SandboxCall running = calls.current();
        if (running == null) {
            close(); // the task may not have been sent yet
        } else {
            running.cancel();
            context.watchdog()
                    .runOnHelperThread(() -> new ReplyPipe(process.getOutputStream(), exitState).cancel(task));
        }
    }

    /**
     * Runs one task to completion. Interrupting the caller kills the process.
     *
     * @param task a {@code Callable} or {@code Runnable} in Java serialization format, at most
     *     {@link SandboxProcessSettings#MAX_TASK} bytes
     * @throws SandboxProcessDiedException if the process exited or was killed for exceeding a limit
     * @throws InterruptedException if the caller was interrupted, in which case the process has been killed
     */
    public TaskReply run(byte[] task) throws SandboxProcessDiedException, InterruptedException {
        return run(task, null);
    }

    /**
     * Like {@link #run(byte[])}, for a task that can access the grid.
     *
     * @param port handles the task's requests; it is ended before this method returns
     */
    @Override
    public TaskReply run(byte[] task, @Nullable TaskRequestHandler port)
            throws SandboxProcessDiedException, InterruptedException {
        if (port == null) {
            return run(out.begin(FrameType.RUN).longNumber(0).longNumber(0).number(-1), task);
        }
        currentPort = port;
        port.begin(new ReplyPipe(process.getOutputStream(), exitState));
        exitState.tail().forwardTo(port::onNativeOutput);
        try {
            UUID job = port.job();
            return run(
                    out.begin(FrameType.RUN)
                            .longNumber(job.getMostSignificantBits())
                            .longNumber(job.getLeastSignificantBits())
                            .number(port.number()),
                    task);
        } finally {
            exitState.tail().forwardTo(null);
            currentPort = null;
            port.end();
        }
    }

    @Override
    public void runAhead(BatchRequest batch, Consumer<byte[]> values)
            throws SandboxProcessDiedException, InterruptedException {
        SandboxCall running = SandboxCall.batch(context.profile(), loaded);
        loaded = Duration.ZERO;
        aheadSinceNanos = running.startNanos();
        try {
            calls.superviseBatch(running, () -> {
                batch.writeTo(out).send();
                running.sent();
                return readValues(batch, running, values);
            });
        } catch (SandboxProcessDiedException e) {
            throw unlessInterrupted(e);
        }
    }

    /** Passes on the values of a batch's tasks, and returns the first other frame. */
    private Frame readValues(BatchRequest batch, SandboxCall running, Consumer<byte[]> values)
            throws IOException, SandboxProcessDiedException {
        int freeBytes = batch.freeBytes();
        var pacer = new BatchReadPacer(process.getInputStream(), LockSupport::parkNanos);
        for (int left = batch.tasks().size() - 1; ; left--) {
            pacer.beforeRead(left);
            Frame frame = calls.read(Math.max(longestReply(), TaskRequestHandler.MAX_REQUEST));
            if (frame.type() != FrameType.NEXT) {
                return frame;
            }
            long taskNanos = frame.longNumber();
            reportedNanos += taskNanos;
            frame.requireAtMost(
                    Math.min(batch.maxValueBytes(), context.settings().resultBytes()));
            byte[] value = frame.rest();
            freeBytes -= value.length;
            pacer.onValue(taskNanos, value.length);
            if (left == 0 || freeBytes <= 0) {
                throw new BadFrameException("the sandbox process continued a batch beyond its end");
            }
            aheadSinceNanos = System.nanoTime();
            running.startNextTask(aheadSinceNanos);
            exitState.begin(aheadSinceNanos);
            values.accept(value);
        }
    }

    @Override
    public long takeReportedNanos() {
        long nanos = Math.max(0, reportedNanos);
        reportedNanos = 0;
        return nanos;
    }

    private int longestReply() {
        return Math.min(context.settings().resultBytes(), SandboxProcessSettings.MAX_THROWABLE_WITH_FILES)
                + SandboxProcessSettings.FRAME_OVERHEAD_BYTES;
    }

    private SandboxProcessDiedException unlessInterrupted(SandboxProcessDiedException death)
            throws InterruptedException {
        if (exitState.isInterrupted()) {
            Thread.interrupted();
            throw new InterruptedException("interrupted while running a task; the sandbox process was killed");
        }
        return death;
    }

    private TaskReply run(FrameOutput request, byte[] task) throws SandboxProcessDiedException, InterruptedException {
        if (task.length > SandboxProcessSettings.MAX_TASK) {
            throw new IllegalArgumentException("the task is too large: " + task.length + " bytes");
        }
        parts.reset();
        boolean hasStarted = calls.hasUnread();
        SandboxCall running = SandboxCall.task(
                context.profile(), hasStarted ? Duration.ofNanos(System.nanoTime() - aheadSinceNanos) : loaded);
        loaded = Duration.ZERO;
        try {
            Frame reply = calls.supervise(running, () -> {
                if (!hasStarted) {
                    request.send(task, task.length);
                }
                running.sent();
                return next(
                        longestReply(), FrameType.RETURNED, FrameType.THREW, FrameType.NOT_LOADABLE, FrameType.LIMIT);
            });
            if (reply.type() == FrameType.LIMIT) {
                throw limit(reply);
            } else if (programs != null) {
                programs.killLeftovers();
            }
            if ((programs != null || context.profile().isUnconfined()) && !hasStarted) {
                exitState.tail().awaitEndOfOutput();
            }
            return reply(reply);
        } catch (BadFrameException e) {
            throw exitState.protocolViolation(e);
        } catch (SandboxProcessDiedException e) {
            throw unlessInterrupted(e);
        }
    }

    private TaskReply reply(Frame frame) throws BadFrameException {
        if (frame.type() == FrameType.RETURNED) {
            reportedNanos += frame.longNumber();
            return new TaskReply.Returned(parts.finish(frame.rest()));
        }
        TaskReply reply = FailureFrames.reply(frame);
        if (reply instanceof TaskReply.Threw threw) {
            onException.accept(threw);
        }
        return reply;
    }

    /** Handles the process's report that it has reached a limit and is exiting. */
    private SandboxProcessDiedException limit(Frame frame) throws BadFrameException {
        exitState.ending(FailureFrames.limit(frame));
        return exitState.awaitDeath();
    }

    /** Sends a frame and reads the reply. */
    private Frame exchange(FrameOutput request, SandboxCall next, int longest, FrameType... expected)
            throws SandboxProcessDiedException {
        return calls.supervise(next, () -> {
            request.send();
            next.sent();
            return next(longest, expected);
        });
    }

    /**
     * Returns the next frame of an expected type. Handles any ping replies, output, result parts and task requests that
     * precede it.
     */
    private Frame next(int longest, FrameType... expected) throws IOException, SandboxProcessDiedException {
        TaskRequestHandler port = currentPort;
        while (true) {
            Frame frame = calls.read(port == null ? longest : Math.max(longest, TaskRequestHandler.MAX_REQUEST));
            if (List.of(expected).contains(frame.type())) {
                frame.requireAtMost(longest);
                return frame;
            }
            if (port != null && frame.type() == FrameType.ASK) {
                port.onRequest(frame.rest());
            } else if (port != null && frame.type() == FrameType.SUBMIT) {
                port.onSubtask(frame.longNumber(), frame.rest());
            } else if (port != null && frame.type() == FrameType.FILE) {
                parts.addToFile(frame, port);
            } else if (programs != null && frame.type() == FrameType.KEEP_PROGRAMS) {
                programs.keep();
                new ReplyPipe(process.getOutputStream(), exitState).write(frame.longNumber(), new byte[0], 0);
            } else if (frame.type() == FrameType.PONG) {
                heartbeat.pong(frame);
            } else if (frame.type() == FrameType.PART) {
                parts.add(frame, port);
            } else if (frame.type() == FrameType.WANT_BUFFER) {
                out.begin(FrameType.USE_BUFFER).number(buffers.lend(port)).send();
            } else if (port != null && frame.type() == FrameType.FILLED) {
                int length = parts.count(frame.number());
                buffers.takeBack(length);
                port.onLinkedResult(length);
            } else if (frame.type() == FrameType.PRINTED) {
                frame.requireAtMost(Long.BYTES + SandboxProcessSettings.MAX_OUTPUT_FRAME_BYTES);
                printed(frame.longNumber(), frame.rest(), port);
            } else {
                throw new BadFrameException("unexpected frame " + frame.type());
            }
        }
    }

    @Override
    public void showStacks(Consumer<String> receiver) {
        stacks.ask(receiver);
    }

    @Override
    public void showPosition(IntConsumer receiver) {
        stacks.askPosition(receiver);
    }

    /** Lets the process write its flight recording when it is closed. */
    void letFinishOnClose() {
        exitState.letFinishOnClose();
    }

    private void printed(long leftOut, byte[] text, @Nullable TaskRequestHandler port) throws BadFrameException {
        if (leftOut < 0) {
            throw new BadFrameException(
                    "the sandbox process reported a negative count of dropped output bytes: " + leftOut);
        }
        exitState.printed(text);
        if (port != null) {
            port.onOutput(text, leftOut);
        }
    }

    /** Checks the request in progress and returns whether there is one. Called by the watchdog. */
    boolean checkCall(long nowNanos) {
        return calls.check(nowNanos);
    }

    /**
     * Checks the resource usage and returns the number of nanoseconds until the next check. Called by the watchdog even
     * if no request is in progress, because a job's threads may keep running between tasks.
     */
    long checkUsage(long nowNanos) {
        SharedMemoryLimit shared = sharedMemory;
        if (shared != null) {
            shared.adjustIfDue(nowNanos, context.watchdog()::runOnHelperThread);
        }
        ResourceUsageMonitor used = usageMonitor;
        long next = cpuBudget.measureIfDue(nowNanos);
        return used == null ? next : Math.min(next, used.measureIfDue(nowNanos));
    }

    /** Sets the listener for the exceptions that tasks throw. */
    void onException(Consumer<TaskReply.Threw> listener) {
        onException = listener;
    }

    /** Registers an action that runs once when this process is closed. */
    void whenClosed(Runnable action) {
        whenClosed = action;
    }

    /** Kills the process. Idempotent. */
    @Override
    public void close() {
        exitState.close();
        context.watchdog().remove(this);
        Runnable action = whenClosed;
        whenClosed = null;
        if (action != null) {
            action.run();
        }
    }
}
