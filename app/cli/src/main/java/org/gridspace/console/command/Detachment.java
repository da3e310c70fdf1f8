package org.gridspace.console.command;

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
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.disk.Os;

/** Starts the command of this process again as one that outlives it, and its terminal. */
final class Detachment {
    /** Which makes this process do that, and which the other one isn't given. */
    static final String OPTION = "--detach";

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final char UNDECODED = '\uFFFD';
    private static final long LOOK_MILLIS = 50;

    private final BackgroundRuns runs;

    Detachment(BackgroundRuns runs) {
        this.runs = runs;
    }

    /** What has come of it: a program that goes on, or one that has ended before it began, with what it said about that. */
    record Outcome(Optional<BackgroundRuns.Run> run, int exitCode, String said) {}

    /** Returns when the program has begun. Its process ends with this one if that is ended before. */
    Outcome start() throws IOException, InterruptedException {
        UUID id = UUID.randomUUID();
        Path output = runs.outputOf(id);
        Process process = start(command(commandLine(), id), output);
        var end = new Thread(process::destroy, "gridspace-detach");
        Runtime.getRuntime().addShutdownHook(end);
        while (!process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            Optional<BackgroundRuns.Run> begun = runs.of(id);
            if (begun.isPresent()) {
                Runtime.getRuntime().removeShutdownHook(end);
                return new Outcome(begun, ExitCode.DONE.number(), "");
            }
        }
        Runtime.getRuntime().removeShutdownHook(end);
        Optional<BackgroundRuns.Run> brief = runs.of(id);
        String said = brief.isPresent() ? "" : new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        if (brief.isEmpty()) {
            Files.delete(output);
        }
        return new Outcome(brief, process.exitValue(), said);
    }

    /** In a session of its own it has no terminal to lose; where there's no such command, it doesn't hear of the loss. */
    private static Process start(List<String> command, Path output) throws IOException {
        IOException missing = new IOException("neither setsid nor nohup is there");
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

    /** The same words without the option, and with the identity for its JVM. */
    static List<String> command(List<String> words, UUID id) {
        if (words.stream().anyMatch(word -> word.indexOf(UNDECODED) >= 0)) {
            throw Misuse.of(OPTION + ": this locale has no characters for some of the arguments; LC_ALL=C.UTF-8 has");
        }
        var command = new ArrayList<>(words);
        command.remove(OPTION);
        command.add(1, "-D" + BackgroundRuns.IDENTITY + "=" + id);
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
            throw new CommandFailed(
                    ExitCode.FAILED, OPTION + ": this system doesn't tell how this process was started");
        }
        return words;
    }
}
