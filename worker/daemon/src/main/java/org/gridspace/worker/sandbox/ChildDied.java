package org.gridspace.worker.sandbox;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.gridspace.policy.Resource;
import org.jspecify.annotations.Nullable;

/**
 * A child ended, or was ended, before it replied: its death certificate. The task may have run in part; whether it may
 * run again is for its job to say.
 */
public final class ChildDied extends Exception {
    private static final long serialVersionUID = 1L;

    private final @Nullable String limit;
    private final boolean measured;
    private final @Nullable String taskTrace;
    private final int exitCode;
    private final List<String> lastOutput;
    private final Instant lastHeartbeat;
    private final Duration ran;

    ChildDied(
            String message,
            Verdict verdict,
            int exitCode,
            List<String> lastOutput,
            Instant lastHeartbeat,
            Duration ran) {
        super(message);
        Resource reached = verdict.limit();
        this.limit = reached == null ? null : reached.label();
        this.measured = reached != null && verdict.measured();
        this.taskTrace = verdict.trace();
        this.exitCode = exitCode;
        this.lastOutput = List.copyOf(lastOutput);
        this.lastHeartbeat = lastHeartbeat;
        this.ran = ran;
    }

    /** The limit that it ran into, named as in the policy file ({@code "wall-time"}, {@code "memory"}, …), if any. */
    public Optional<String> limit() {
        return Optional.ofNullable(limit);
    }

    /**
     * Whether the worker saw by itself that the limit was reached: by its clock or count, or by a signal of the kernel's.
     * False if the child said so, which a task that took its child over could have made up.
     */
    public boolean isMeasured() {
        return measured;
    }

    /** Its exit code; 128 + n after signal n; -1 if it could not even be started. */
    public int exitCode() {
        return exitCode;
    }

    /** The signal that ended it, the worker's own 9 too; empty if it exited by itself. */
    public Optional<Integer> signal() {
        return Signals.of(exitCode);
    }

    /** The last lines that it or its task printed, at most 20 of at most 1,000 characters; a stranger's words. */
    public List<String> lastOutput() {
        return lastOutput;
    }

    /** Where in its code the task reached the limit, if the child said; a stranger's words, at most 32,768 characters. */
    public Optional<String> taskTrace() {
        return Optional.ofNullable(taskTrace);
    }

    /** When the child last answered. */
    public Instant lastHeartbeat() {
        return lastHeartbeat;
    }

    /** How long its last request had been running: its last task, in most cases; a first one with the loading of its code. */
    public Duration ran() {
        return ran;
    }
}
