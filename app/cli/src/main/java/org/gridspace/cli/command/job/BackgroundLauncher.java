package org.gridspace.cli.command.job;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.disk.Os;
import org.gridspace.job.JobIds;
import org.gridspace.keys.ProcessCredentials;

/** Restarts the current command as a background process that outlives this process and its terminal. */
public final class BackgroundLauncher {
    /** The option that requests a background start. It is not passed on to the background process. */
    public static final String OPTION = "--detach";

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';
    private static final long POLL_MILLIS = 50;

    private final BackgroundRunRegistry runs;

    public BackgroundLauncher(BackgroundRunRegistry runs) {
        this.runs = runs;
    }

    /**
     * The result of a launch: either the started program, or the exit code and output of a process that exited before
     * its program started.
     */
    public record LaunchResult(Optional<BackgroundRunRegistry.Run> run, int exitCode, String errorOutput) {}

    /**
     * Starts the background process and waits until its program has started. If this process is stopped before then,
     * the background process is stopped too.
     */
    public LaunchResult start() throws IOException, InterruptedException {
        UUID id = JobIds.create(ProcessCredentials.ofProcess()); // also the ID of the program's first job
        Path output = runs.outputOf(id);
        Process process = start(command(commandLine(), id), output);
        var end = new Thread(process::destroy, "gridspace-detach");
        Runtime.getRuntime().addShutdownHook(end);
        while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            Optional<BackgroundRunRegistry.Run> begun = runs.of(id);
            if (begun.isPresent()) {
                Runtime.getRuntime().removeShutdownHook(end);
                return new LaunchResult(begun, ExitCode.DONE.number(), "");
            }
        }
        Runtime.getRuntime().removeShutdownHook(end);
        Optional<BackgroundRunRegistry.Run> brief = runs.of(id);
        String errorOutput = brief.isPresent() ? "" : new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        if (brief.isEmpty()) {
            Files.delete(output);
        }
        return new LaunchResult(brief, process.exitValue(), errorOutput);
    }

    /**
     * Starts the process in a new session, without a controlling terminal. If {@code setsid} is missing, uses
     * {@code nohup} so that the process ignores SIGHUP.
     */
    private static Process start(List<String> command, Path output) throws IOException {
        IOException missing = new IOException("cannot start a background process: neither setsid nor nohup is available"
                + "; install one of them, or run the program without --detach");
        for (List<String> how :
                Os.isWindows() ? List.of(List.<String>of()) : List.of(List.of("setsid"), List.of("nohup"))) {
            var whole = new ArrayList<>(how);
            whole.addAll(command);
            try {
                return new ProcessBuilder(whole)
                        .redirectInput(ProcessBuilder.Redirect.DISCARD.file())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
            } catch (IOException e) {
                missing.addSuppressed(e);
            }
        }
        throw missing;
    }

    /** Returns the command line without {@link #OPTION} and with the run ID as a system property. */
    static List<String> command(List<String> words, UUID id) {
        if (words.stream().anyMatch(word -> word.indexOf(REPLACEMENT_CHARACTER) >= 0)) {
            throw UsageErrors.of(
                    OPTION + ": the current locale cannot encode some of the arguments; set LC_ALL=C.UTF-8");
        }
        var command = new ArrayList<>(words);
        command.remove(OPTION);
        command.add(1, "-D" + BackgroundRunRegistry.RUN_ID_PROPERTY + "=" + id);
        return command;
    }

    private static List<String> commandLine() throws IOException {
        if (Files.isReadable(COMMAND_LINE)) {
            var encoding = Charset.forName(System.getProperty(
                    "sun.jnu.encoding", Charset.defaultCharset().name()));
            String all = new String(Files.readAllBytes(COMMAND_LINE), encoding);
            return List.of(all.substring(0, all.length() - 1).split("\0", -1));
        }
        ProcessHandle.Info own = ProcessHandle.current().info();
        var words = new ArrayList<String>();
        own.command().ifPresent(words::add);
        own.arguments().ifPresent(arguments -> words.addAll(Arrays.asList(arguments)));
        if (words.size() < 2) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    OPTION
                            + ": cannot determine the command line of this process on this system; run the program without it");
        }
        return words;
    }
}
