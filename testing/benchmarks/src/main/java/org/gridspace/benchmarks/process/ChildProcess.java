package org.gridspace.benchmarks.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;

/**
 * A child process that receives commands and sends replies as lines of text. The last lines of its other output are
 * kept for error messages. Used by one thread at a time.
 */
public final class ChildProcess implements AutoCloseable {
    private static final String ENDED = "ended";
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

    private final String name;
    private final Process process;
    private final OutputStream input;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final RecentOutputLines recentOutput = new RecentOutputLines();

    private ChildProcess(String name, Process process) {
        this.name = name;
        this.process = process;
        input = process.getOutputStream();
    }

    /** Starts {@code command}. Error messages refer to the process as {@code name}. */
    public static ChildProcess start(String name, List<String> command) throws IOException {
        return start(name, command, Map.of());
    }

    /** Starts {@code command} with additional environment variables. */
    public static ChildProcess start(String name, List<String> command, Map<String, String> environment)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        var child = new ChildProcess(name, builder.start());
        DaemonThreads.start("gridspace-output-" + name, child::read);
        return child;
    }

    /** Sends one line. */
    public void send(String line) throws IOException {
        try {
            input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            input.flush();
        } catch (IOException e) {
            throw new IOException(withOutput("has exited"), e);
        }
    }

    /**
     * Returns the next reply, without the leading {@code @}.
     *
     * @throws IOException if the process has exited or does not reply within {@code timeout}
     */
    public String answer(Duration timeout) throws IOException, InterruptedException {
        String answer = answers.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (answer == null) {
            throw new IOException(withOutput("did not reply within " + timeout.toSeconds() + " s"));
        }
        if (answer.equals(ENDED)) {
            answers.add(ENDED);
            throw new IOException(withOutput("has exited"));
        }
        return answer;
    }

    /** Sends a command to a {@link Supervised} process, and returns the number in its reply. */
    public long ask(String command) throws IOException, InterruptedException {
        send(command);
        String answer = answer(COMMAND_TIMEOUT);
        if (!answer.startsWith(command + " ")) {
            throw new IOException(name + ": " + answer);
        }
        return Long.parseLong(answer.substring(command.length() + 1));
    }

    /** Waits for the reply {@code ready} and returns the rest of that line. Any other reply is a failure. */
    public String awaitReady(Duration timeout) throws IOException, InterruptedException {
        String answer = answer(timeout);
        if (!answer.startsWith("ready")) {
            throw new IOException(name + ": " + answer);
        }
        return answer.substring("ready".length()).strip();
    }

    /**
     * Waits until the process exits by itself.
     *
     * @throws IOException if the process does not exit within {@code timeout}, or its exit code is not 0
     */
    public void awaitExit(Duration timeout) throws IOException, InterruptedException {
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException(withOutput("did not exit within " + timeout.toSeconds() + " s"));
        }
        if (process.exitValue() != 0) {
            throw new IOException(withOutput("has exited with code " + process.exitValue()));
        }
    }

    private String withOutput(String problem) {
        return name + " " + problem + "; last output: " + recentOutput.text();
    }

    /** Returns the process ID. */
    public long pid() {
        return process.pid();
    }

    /** Kills the process forcibly, as the out-of-memory killer would, and waits for it to exit. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Kills the process without waiting for it to exit. May be called by any thread. */
    public void beginKill() {
        process.destroyForcibly();
    }

    /** Stops the process by closing its standard input, and kills it if it has not exited after five seconds. */
    @Override
    public void close() {
        try {
            input.close();
        } catch (IOException e) {
            recentOutput.add("cannot close standard input: " + e);
        }
        try {
            if (!process.waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                kill();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Standard error has its own pipe, because in a shared one a log line could land in the middle of a long reply. */
    private void read() {
        Thread errors = DaemonThreads.start("gridspace-errors-" + name, () -> readLines(process.getErrorStream()));
        try {
            readLines(process.getInputStream());
            errors.join(EXIT_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            answers.add(ENDED);
        }
    }

    private void readLines(InputStream stream) {
        try (var lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("@")) {
                    answers.add(line.substring(1));
                } else {
                    recentOutput.add(line);
                }
            }
        } catch (IOException e) {
            recentOutput.add("cannot read the output: " + e);
        }
    }
}
