package org.gridspace.worker.input;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * Signals that this worker cannot run a task that another worker could run, for example because its disk is full. Only
 * the worker's own observations lead to this exception, never anything that a sandbox process reports.
 */
public final class WorkerFault extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable BooleanSupplier check;

    /** Creates a fault whose end only another attempt can show. */
    public WorkerFault(String message, @Nullable Throwable cause) {
        this(message, cause, null);
    }

    /** @param check returns whether the cause still exists, without running a task; may block */
    public WorkerFault(String message, @Nullable Throwable cause, @Nullable BooleanSupplier check) {
        super(message, cause);
        this.check = check;
    }

    /** Returns the fault that has caused a failure in the worker's process, or null if the job has caused it. */
    public static @Nullable WorkerFault in(Throwable failure) {
        for (Throwable cause : StackTraces.causes(failure)) {
            if (cause instanceof WorkerFault fault) {
                return fault;
            } else if (cause instanceof OutOfMemoryError) {
                return new WorkerFault("the worker's process has run out of memory", cause);
            }
        }
        return null;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    /** Returns whether the cause is known to exist now. May block. */
    public boolean persists() {
        return check != null && check.getAsBoolean();
    }

    /** Returns whether the cause is known to be gone. May block. */
    public boolean isOver() {
        return check != null && !check.getAsBoolean();
    }
}
