package org.gridspace.worker.idle;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.ProgramOutput;
import org.jspecify.annotations.Nullable;

/**
 * Checks a machine four times a second and notifies a listener when the machine becomes free for tasks or stops being
 * free. Thread-safe.
 */
public final class IdleMonitor implements AutoCloseable {
    private static final Logger LOG = System.getLogger(IdleMonitor.class.getName());
    private static final long CHECK_MILLIS = 250;
    private static final long TOOL_TIMEOUT_MILLIS = 500;

    private final RunConditions conditions;
    private final CpuLoadSampler load;
    private final UserActivityProbe inputs;

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("gridspace-idle"));
    private @Nullable String lastReported; // confined to the monitor thread

    /**
     * Creates a monitor for the machine whose system files are under {@code root}.
     *
     * @throws IOException if the CPU load is needed but cannot be read
     */
    public IdleMonitor(RunConditions conditions, Path root) throws IOException {
        this(conditions, root, IdleMonitor::run);
    }

    /** @param tools runs a command and returns its output, or an empty string if it fails */
    IdleMonitor(RunConditions conditions, Path root, Function<List<String>, String> tools) throws IOException {
        this.conditions = conditions;
        this.load = new CpuLoadSampler(
                root,
                () -> ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .map(Duration::toMillis)
                        .orElse(0L));
        // Under Wayland, X sees only the input to its own windows.
        this.inputs = new UserActivityProbe(
                root, tools, System.getenv("DISPLAY") != null && System.getenv("WAYLAND_DISPLAY") == null);

        if (conditions.isIdleOnly()) {
            load.sample(steadyMillis());
        }
    }

    private static long steadyMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Starts monitoring. The listener receives the initial state and every change: the reason why tasks may not run, or
     * an empty string if they may.
     */
    public void start(Consumer<String> listener) {
        var evaluator = new IdleEvaluator(conditions, steadyMillis());
        thread.scheduleWithFixedDelay(() -> reportChange(evaluator, listener), 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void reportChange(IdleEvaluator evaluator, Consumer<String> listener) {
        try {
            String why = look(evaluator);
            if (!why.equals(lastReported)) {
                lastReported = why;
                listener.accept(why);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "An idle check failed; monitoring continues", e);
        }
    }

    private String look(IdleEvaluator evaluator) {
        try {
            long now = System.currentTimeMillis();
            var observation = new IdleEvaluator.Observation(
                    conditions.isIdleOnly() ? load.sample(steadyMillis()) : 0,
                    conditions.isIdleOnly() ? now - inputs.lastMillis(now) : Long.MAX_VALUE,
                    !conditions.onBattery() && inputs.isOnBattery(),
                    LocalTime.now(ZoneId.systemDefault()));
            String why = evaluator.of(observation, steadyMillis()).orElse("");
            return why.equals(IdleEvaluator.IN_USE) && inputs.isBlockedBySilentDesktop()
                    ? why + ", or seems to: a desktop session has never reported that it is idle, so it counts as"
                            + " in use until its screen is locked"
                    : why;
        } catch (IOException e) {
            return "the machine's load cannot be read: " + e.getMessage();
        }
    }

    private static String run(List<String> command) {
        return ProgramOutput.of(
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD), TOOL_TIMEOUT_MILLIS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
