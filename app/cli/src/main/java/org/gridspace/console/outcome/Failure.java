package org.gridspace.console.outcome;

import java.io.FileNotFoundException;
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
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.gridspace.client.RequestRefused;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.SessionLost;
import org.gridspace.failure.TaskFailed;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.server.backup.BackupDamaged;
import org.gridspace.server.host.HostFailed;
import org.gridspace.server.host.HostReplaced;
import org.gridspace.server.host.NameTaken;
import org.gridspace.server.replication.disk.HostTaken;
import org.gridspace.server.replication.disk.StorageDamaged;
import org.gridspace.worker.sandbox.SandboxUnavailable;
import org.jspecify.annotations.Nullable;

/**
 * What the user is told of an exception that ended a command.
 *
 * @param exitCode the code to end with
 * @param line one line, without the command's name
 * @param more what else is wrong, a line each
 */
public record Failure(ExitCode exitCode, String line, List<String> more) {
    private static final Pattern BREAKS = Pattern.compile("\\s*[\\r\\n]+\\s*");

    /** Makes one line of each text. */
    public Failure {
        line = oneLine(line);
        more = more.stream().map(Failure::oneLine).toList();
    }

    /** One thing that is wrong. */
    public Failure(ExitCode exitCode, String line) {
        this(exitCode, line, List.of());
    }

    private static String oneLine(String text) {
        return BREAKS.matcher(text.strip()).replaceAll(" ");
    }

    /** Finds code and line for {@code thrown}, looking through the wrappers of futures. */
    public static Failure of(Throwable thrown) {
        Throwable e = unwrapped(thrown);
        Throwable denial = e instanceof CommandFailed ? null : denial(e);
        return denial == null ? ofOthers(e) : new Failure(ExitCode.DENIED, text(denial));
    }

    /** The refusal behind a failure, unless it's a task's; null if there is none. */
    private static @Nullable Throwable denial(Throwable thrown) {
        for (Throwable e = thrown; e != null && !(e instanceof TaskFailed); e = e.getCause()) {
            if (e instanceof PolicyDenied || e instanceof NotAdmitted) {
                return e;
            }
        }
        return RequestRefused.denialOf(thrown);
    }

    private static Failure ofOthers(Throwable e) {
        if (isOutOfMemory(e)) {
            return new Failure(ExitCode.MEMORY, "out of memory: start it again with a larger -Xmx");
        }
        if (e instanceof CommandFailed failed) {
            return new Failure(failed.exitCode(), text(failed));
        }
        if (e instanceof GridException failure) {
            return new Failure(codeOf(failure), text(failure));
        }
        if (e instanceof CancellationException) {
            return new Failure(ExitCode.FAILED, "the job was cancelled");
        }
        if (e instanceof PolicyProblem problem) {
            List<String> lines = problem.all().stream().map(Failure::text).toList();
            return new Failure(ExitCode.POLICY, lines.get(0), lines.subList(1, lines.size()));
        }
        if (e instanceof SandboxUnavailable) {
            return new Failure(ExitCode.POLICY, text(e));
        }
        if (e instanceof NameTaken || e instanceof HostTaken) {
            return new Failure(ExitCode.TAKEN, text(e));
        }
        if (e instanceof BindException) {
            String what = text(e); // ours say it already, the system's don't
            return new Failure(
                    ExitCode.TAKEN,
                    what.startsWith("can't listen")
                            ? what
                            : "the port is in use, or the address is not this machine's: " + what);
        }
        if (e instanceof UnknownHostException) {
            return new Failure(ExitCode.UNREACHABLE, "unknown host " + text(e));
        }
        if (e instanceof ConnectException || e instanceof SocketTimeoutException || e instanceof RemoteException) {
            return new Failure(ExitCode.UNREACHABLE, text(e));
        }
        if (e instanceof SecurityException) {
            return new Failure(ExitCode.DENIED, "the policy of this process forbids it: " + text(e));
        }
        if (e instanceof NoSuchFileException || e instanceof FileNotFoundException) {
            return new Failure(ExitCode.USAGE, "no such file: " + text(e));
        }
        if (e instanceof AccessDeniedException denied) {
            return new Failure(ExitCode.DENIED, "no permission for " + denied.getFile());
        }
        if (e instanceof FileAlreadyExistsException exists) {
            return new Failure(ExitCode.USAGE, exists.getFile() + " exists, and isn't a directory");
        }
        if (e instanceof FileSystemException
                || e instanceof StorageDamaged
                || e instanceof BackupDamaged
                || e instanceof HostFailed
                || e instanceof HostReplaced) {
            return new Failure(ExitCode.FAILED, text(e));
        }
        return new Failure(ExitCode.FAILED, e.getClass().getSimpleName() + ": " + text(e));
    }

    private static boolean isOutOfMemory(Throwable thrown) {
        for (Throwable e = thrown; e != null; e = e.getCause()) {
            if (e instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** The exception itself, out of the wrappers that futures put around it. */
    public static Throwable unwrapped(Throwable thrown) {
        Throwable e = thrown;
        while ((e instanceof ExecutionException || e instanceof CompletionException) && e.getCause() != null) {
            e = e.getCause();
        }
        return e;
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
