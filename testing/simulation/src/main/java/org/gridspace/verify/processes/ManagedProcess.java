package org.gridspace.verify.processes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.common.DaemonThreads;

/** An operating system process that a test run has started. Its standard error is appended to a log file. */
final class ManagedProcess {
    private static final int STOP_SECONDS = 20;
    private static final int START_SECONDS = 120;

    private final String name;
    private final Process process;
    private final Path log;

    ManagedProcess(String name, ProcessBuilder command, Path log, Consumer<String> listener) throws IOException {
        this.name = name;
        this.log = log;
        this.process = command.start();
        read(listener);
    }

    private void read(Consumer<String> listener) {
        DaemonThreads.start(name + " log", () -> {
            try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8);
                    Writer file = Files.newBufferedWriter(
                            log, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.WRITE)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    file.write(line + "\n");
                    file.flush();
                    listener.accept(line);
                }
            } catch (IOException | UncheckedIOException e) {
                // The process was killed, or the test run is over.
                listener.accept(e.toString());
            }
        });
    }

    /**
     * Returns a future that completes with the first line on standard output that has the given prefix, or fails if the
     * process exits without printing one. May be called only once.
     */
    CompletableFuture<String> line(String start) {
        return lines(List.of(start)).get(0);
    }

    /** Like {@link #line}, but returns one future for each prefix. */
    List<CompletableFuture<String>> lines(List<String> prefixes) {
        List<CompletableFuture<String>> found =
                prefixes.stream().map(start -> new CompletableFuture<String>()).toList();
        DaemonThreads.start(name + " output", () -> {
            Exception problem = new IOException(name + " exited unexpectedly; see its log in " + log);
            try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    for (int i = 0; i < prefixes.size(); i++) {
                        if (line.startsWith(prefixes.get(i))) {
                            found.get(i).complete(line);
                        }
                    }
                }
            } catch (IOException e) {
                problem = e;
            }
            for (CompletableFuture<String> one : found) {
                one.completeExceptionally(problem);
            }
        });
        return found;
    }

    Process process() {
        return process;
    }

    /** Sends the signal with the given name. The process must be alive. */
    void signal(String signal) throws IOException {
        ShellCommands.run("kill -" + signal + " " + process.pid());
    }

    /** Stops the process gracefully and waits until it has exited. */
    void stop() throws IOException, InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException(name + " did not exit after SIGTERM");
        }
    }

    /** Waits for the process to exit on its own and returns its exit code. Standard output is not read. */
    int awaitExit() throws IOException, InterruptedException {
        if (!process.waitFor(START_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException(name + " is still running but should have exited");
        }
        return process.exitValue();
    }

    /**
     * Kills the process with SIGKILL, waits until it has exited, and returns the {@link System#nanoTime} of that
     * moment.
     */
    long kill() throws IOException, InterruptedException {
        process.destroyForcibly();
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException(name + " did not exit after SIGKILL");
        }
        return System.nanoTime();
    }
}
