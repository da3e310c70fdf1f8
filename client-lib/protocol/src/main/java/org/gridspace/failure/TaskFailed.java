package org.gridspace.failure;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task could not be run to its end, for a reason that is not an exception of its own: a limit of its worker's policy, the
 * end of its process, a result that doesn't travel. It may have run in part.
 */
public final class TaskFailed extends GridException {
    private static final long serialVersionUID = 1L;

    private final @Nullable DeathCertificate certificate;

    /** Says what happened. */
    public TaskFailed(String message) {
        this(message, null);
    }

    /** Says what happened and why. */
    public TaskFailed(String message, @Nullable Throwable cause) {
        super(message, cause, Happened.UNKNOWN, false);
        this.certificate = null;
    }

    /** Says what happened, of a task whose process ended with it. */
    public TaskFailed(String message, @Nullable Throwable cause, DeathCertificate certificate) {
        super(message, cause, Happened.UNKNOWN, false);
        this.certificate = certificate;
    }

    /** How the process that ran the task ended; empty if it didn't end with the task. */
    public Optional<DeathCertificate> certificate() {
        return Optional.ofNullable(certificate);
    }
}
