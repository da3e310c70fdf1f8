package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.Texts;
import org.gridspace.keys.Sockets;
import org.jspecify.annotations.Nullable;

/**
 * A command whose standard input and output are those of a shell, usually on another machine. A script answers with the function {@code say},
 * whose lines start with a random marker, because shells also print greetings. One thread sends and reads; any thread may call the rest.
 */
final class Shell {
    /** The Java that the launcher has chosen. Commands that pass on their environment, such as srun, then use it too. */
    private static final String JAVA_HOME = "gridspace.launch.java-home";

    private static final Logger LOG = System.getLogger(Shell.class.getName());
    private static final int MAX_LINE_BYTES = 4_096;
    private static final int KEPT_ERRORS = 2;
    private static final long LAST_ERRORS_MILLIS = 500;

    private final Process process;
    private final String marker = UUID.randomUUID() + " ";
    private final Deque<String> errors = new ArrayDeque<>(); // guarded by itself
    private final Set<String> answers = new HashSet<>();
    private final Thread errorReader;

    /**
     * Starts the command.
     *
     * @param variables additions to its environment
     * @param takesError gets each line of standard error, and returns false for one that may explain a failure
     */
    Shell(List<String> command, Map<String, String> variables, Predicate<String> takesError) throws IOException {
        LOG.log(Level.DEBUG, () -> "Starting " + command);
        try {
            var builder = new ProcessBuilder(command);
            builder.environment().compute("JAVA_HOME", (name, given) -> System.getProperty(JAVA_HOME, given));
            builder.environment().putAll(variables);
            process = builder.start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot run " + command.get(0) + " on this machine ("
                            + (e.getCause() == null ? e : e.getCause().getMessage()) + ")",
                    e);
        }
        errorReader = DaemonThreads.start("gridspace-launch-errors", () -> readErrors(takesError));
    }

    /** Returns shell text for exactly the given word. */
    static String quote(String word) {
        return Texts.shellWord(word);
    }

    /** Returns shell text for exactly the given words. */
    static String quote(List<String> words) {
        return words.stream().map(Shell::quote).collect(Collectors.joining(" "));
    }

    /**
     * Sends a script as one compound command. A shell reads ahead, so nothing more may be sent before the script has said something. The
     * variable {@code gs_marker} starts the lines of {@code say}.
     */
    void run(String script) {
        send(("{\ngs_marker='" + marker + "'\nsay() { printf '\\n%s%s\\n' \"$gs_marker\" \"$*\"; }\n" + script
                        + "\n}\n")
                .getBytes(UTF_8));
    }

    /** Sends bytes. If the command has ended, {@link #answer} reports that. */
    void send(byte[] bytes) {
        try {
            input().write(bytes);
            input().flush();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot write to a command that has ended", e);
        }
    }

    /**
     * Waits for what the script says next. No two answers may be equal.
     *
     * @throws IOException if the command ends first; the message is its own explanation
     */
    String answer() throws IOException {
        for (String line = readLine(output()); line != null; line = readLine(output())) {
            if (line.startsWith(marker)) {
                if (!answers.add(line)) {
                    throw new WorkerInstaller.Failure(
                            "the command has started several shells. It must start exactly one");
                }
                return printable(line.substring(marker.length()));
            }
        }
        throw new IOException(whyEnded());
    }

    /** Returns the last errors of a command whose output has ended, or else its exit code. */
    String whyEnded() {
        try {
            errorReader.join(LAST_ERRORS_MILLIS);
            process.waitFor(LAST_ERRORS_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        String last = lastErrors();
        return !last.isEmpty()
                ? last
                : process.isAlive()
                        ? "the connection has ended"
                        : "the launch command has exited with code " + process.exitValue();
    }

    /** Returns the last lines of standard error, as one line. */
    String lastErrors() {
        synchronized (errors) {
            return String.join("; ", errors);
        }
    }

    /** Discards the lines that cannot explain a later failure. */
    void forgetErrors() {
        synchronized (errors) {
            errors.clear();
        }
    }

    /** Standard error is always read, because a full pipe would stop the command. */
    private void readErrors(Predicate<String> takesError) {
        try (InputStream from = process.getErrorStream()) {
            for (String raw = readLine(from); raw != null; raw = readLine(from)) {
                String line = printable(raw);
                if (!line.isEmpty() && !takesError.test(line)) {
                    LOG.log(Level.DEBUG, line);
                    synchronized (errors) {
                        if (errors.size() == KEPT_ERRORS) {
                            errors.remove();
                        }
                        errors.add(line.replaceFirst("\\.$", ""));
                    }
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot read further errors of a command", e);
        }
    }

    /** Removes what a terminal would take for a command. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cc}", " ").strip();
    }

    /** Reads no further than the end of the line, and keeps only the start of a long one. */
    private static @Nullable String readLine(InputStream from) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = from.read(); next != '\n'; next = from.read()) {
            if (next < 0) {
                return line.size() == 0 ? null : line.toString(UTF_8);
            } else if (line.size() < MAX_LINE_BYTES) {
                line.write(next);
            }
        }
        return line.toString(UTF_8);
    }

    OutputStream input() {
        return process.getOutputStream();
    }

    InputStream output() {
        return process.getInputStream();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /** Closes the command's input, and kills the command unless it ends in time. Does not block. */
    void end(long patienceMillis) {
        DaemonThreads.start(
                "gridspace-launch-end", () -> Sockets.closeQuietly(input())); // waits for a write in progress
        process.onExit().orTimeout(patienceMillis, TimeUnit.MILLISECONDS).exceptionally(late -> {
            kill();
            return process;
        });
    }

    /** Kills the command. Its descendants may clean up, as {@code srun} does by giving up its allocation. */
    void kill() {
        List<ProcessHandle> descendants = process.descendants().toList();
        handle().destroyForcibly(); // the method of Process would wait for a write in progress
        descendants.forEach(ProcessHandle::destroy);
    }
}
