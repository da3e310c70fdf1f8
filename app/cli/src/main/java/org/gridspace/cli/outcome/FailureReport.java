package org.gridspace.cli.outcome;

import java.io.CharConversionException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.gridspace.client.RequestRefused;
import org.gridspace.common.StackTraces;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.SessionLost;
import org.gridspace.failure.TaskFailed;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.server.host.SpaceNameTakenException;
import org.gridspace.server.replication.disk.DuplicateHostException;
import org.gridspace.worker.sandbox.SandboxUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Translates the exception that stopped a command into an exit code and an error message.
 *
 * @param exitCode the exit code of the command
 * @param line the one-line message, without the command's name
 * @param more additional errors, one line each
 */
public record FailureReport(ExitCode exitCode, String line, List<String> more) {
    private static final Pattern BREAKS = Pattern.compile("\\s*[\\r\\n]+\\s*");
    private static final Pattern SYSTEM_ERROR = Pattern.compile("[A-Z][\\w /-]+"); // such as "Not a directory"
    private static final String DETAILS = "; for details, add --verbose";

    /** Collapses each message into a single line. */
    public FailureReport {
        line = oneLine(line);
        more = more.stream().map(FailureReport::oneLine).toList();
    }

    /** Creates a report with a single message. */
    public FailureReport(ExitCode exitCode, String line) {
        this(exitCode, line, List.of());
    }

    private static String oneLine(String text) {
        return BREAKS.matcher(text.strip()).replaceAll(" ");
    }

    /** Determines the exit code and message for {@code thrown}, ignoring the wrapper exceptions of futures. */
    public static FailureReport of(Throwable thrown) {
        Throwable e = unwrapped(thrown);
        Throwable denial = e instanceof CommandFailedException ? null : denial(e);
        return denial == null ? ofNonDenial(e) : new FailureReport(ExitCode.DENIED, text(denial));
    }

    /** Returns the access denial that caused a failure, or null if there is none. Denials inside a task are ignored. */
    private static @Nullable Throwable denial(Throwable thrown) {
        for (Throwable e : StackTraces.causes(thrown)) {
            if (e instanceof TaskFailed) {
                break;
            } else if (e instanceof PolicyDenied || e instanceof NotAdmitted) {
                return e;
            }
        }
        return RequestRefused.denialOf(thrown);
    }

    private static FailureReport ofNonDenial(Throwable e) {
        if (isOutOfMemory(e)) {
            return new FailureReport(ExitCode.MEMORY, "out of memory; restart with a larger -Xmx");
        }
        if (e instanceof CommandFailedException failed) {
            return new FailureReport(failed.exitCode(), text(failed));
        }
        if (e instanceof GridException failure) {
            return new FailureReport(codeOf(failure), text(failure));
        }
        if (e instanceof CancellationException) {
            return new FailureReport(ExitCode.FAILED, "the job was cancelled");
        }
        if (e instanceof PolicyProblem problem) {
            List<String> lines = problem.all().stream().map(FailureReport::text).toList();
            return new FailureReport(ExitCode.POLICY, lines.get(0), lines.subList(1, lines.size()));
        }
        if (e instanceof SandboxUnavailableException) {
            return new FailureReport(ExitCode.POLICY, text(e));
        }
        if (e instanceof SpaceNameTakenException || e instanceof DuplicateHostException) {
            return new FailureReport(ExitCode.TAKEN, text(e));
        }
        if (e instanceof BindException) {
            String what = text(e); // Gridspace's own messages already explain the error; the JDK's do not
            return new FailureReport(
                    ExitCode.TAKEN,
                    what.startsWith("cannot listen")
                            ? what
                            : "the port is in use, or the address does not belong to this machine: " + what
                                    + "; choose another port or address");
        }
        if (e instanceof UnknownHostException) {
            return new FailureReport(ExitCode.UNREACHABLE, "unknown host " + text(e) + "; check the name");
        }
        if (e instanceof ConnectException || e instanceof SocketTimeoutException || e instanceof RemoteException) {
            return new FailureReport(
                    ExitCode.UNREACHABLE, text(e) + (e instanceof RequestRefused ? "" : "; run `gridspace doctor`"));
        }
        if (e instanceof SecurityException) {
            return new FailureReport(ExitCode.DENIED, "denied: " + text(e));
        }
        if (e instanceof UncheckedIOException unchecked && text(e).startsWith(String.valueOf(e.getCause()))) {
            return ofNonDenial(Objects.requireNonNull(unchecked.getCause()));
        }
        if (e instanceof IOException failure) {
            return ofInputOrOutput(failure);
        }
        String name = e.getClass().getSimpleName();
        return new FailureReport(ExitCode.FAILED, (e.getMessage() == null ? name : name + ": " + text(e)) + DETAILS);
    }

    /** The JDK's file exceptions name only a path and perhaps the system's error, so the remedy is added here. */
    private static FailureReport ofInputOrOutput(IOException e) {
        String what = text(e);
        if (e instanceof NoSuchFileException) {
            return new FailureReport(ExitCode.USAGE, "no such file: " + what + "; check the path");
        } else if (e instanceof FileNotFoundException) {
            return new FailureReport(ExitCode.USAGE, "cannot open " + what + "; check the path");
        } else if (e instanceof CharConversionException) {
            return new FailureReport(ExitCode.USAGE, what);
        } else if (e instanceof AccessDeniedException denied) {
            return new FailureReport(
                    ExitCode.DENIED,
                    "permission denied: " + denied.getFile() + "; change its permissions, or use another path");
        } else if (e instanceof FileAlreadyExistsException exists) {
            return new FailureReport(
                    ExitCode.USAGE, exists.getFile() + " exists and is not a directory; use another path");
        } else if (e instanceof FileSystemException file
                && SYSTEM_ERROR.matcher(String.valueOf(file.getReason())).matches()) {
            return new FailureReport(ExitCode.FAILED, what + "; check the path and its file system");
        }
        return new FailureReport(
                ExitCode.FAILED,
                e.getMessage() == null || SYSTEM_ERROR.matcher(what).matches() ? what + DETAILS : what);
    }

    private static boolean isOutOfMemory(Throwable thrown) {
        return StackTraces.causes(thrown).stream().anyMatch(OutOfMemoryError.class::isInstance);
    }

    /** Returns the underlying exception, without the wrapper exceptions that futures add. */
    public static Throwable unwrapped(Throwable thrown) {
        return StackTraces.causes(thrown).stream()
                .dropWhile(e ->
                        (e instanceof ExecutionException || e instanceof CompletionException) && e.getCause() != null)
                .findFirst()
                .orElse(thrown);
    }

    private static ExitCode codeOf(GridException e) {
        if (e instanceof GridUnavailable || e instanceof SessionLost) {
            return ExitCode.UNREACHABLE;
        }
        return ExitCode.FAILED;
    }

    private static String text(Throwable e) {
        String message = e.getMessage();
        return message == null || message.isBlank() ? e.getClass().getName() : message;
    }
}
