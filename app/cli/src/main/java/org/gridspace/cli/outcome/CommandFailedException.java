package org.gridspace.cli.outcome;

import org.jspecify.annotations.Nullable;

/** Thrown to stop a command with a one-line message for the user and an exit code. */
public final class CommandFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    /** Creates an exception with an exit code and a one-line message. */
    public CommandFailedException(ExitCode exitCode, String message) {
        this(exitCode, message, null);
    }

    /** Creates an exception with a cause, which is shown with {@code --verbose}. */
    public CommandFailedException(ExitCode exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Returns the exit code of the command. */
    public ExitCode exitCode() {
        return exitCode;
    }
}
