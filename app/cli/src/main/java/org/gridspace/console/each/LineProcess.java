package org.gridspace.console.each;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.common.DaemonThreads;
import org.gridspace.disk.ProcessTree;
import org.jspecify.annotations.Nullable;

/** A command that stays running, and exchanges lines through its standard input and output. Used by one thread at a time. */
public final class LineProcess implements AutoCloseable {
    private static final long EXIT_MILLIS = 1_000;
    private static final int BUFFER_BYTES = 8192;

    private final PipedCommand command;
    private final ProcessTree tree;
    private final Process process;
    private final BlockingQueue<Output> outputs = new ArrayBlockingQueue<>(1);
    private final AtomicReference<byte[]> errorEnd = new AtomicReference<>(new byte[0]);
    private final CompletableFuture<Boolean> errorsEnded = new CompletableFuture<>();
    private final Thread reader;

    /** The command's end of its input pipe, which tells how much is unread. It is never read, and exists only on Linux. */
    private final @Nullable InputStream inputPipe;

    private volatile boolean isSent;

    /** An event on the standard output of the command. */
    public sealed interface Output {}

    /** The command has printed this line, which lacks its line end. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Line(byte[] bytes) implements Output {}

    /** The command has printed more bytes without a line end than a line may have. */
    public record Overflow(int limitBytes) implements Output {}

    /** The output has ended. */
    public record End() implements Output {}

    /** Starts the command. */
    public LineProcess(PipedCommand command) throws IOException {
        this.command = command;
        this.tree = command.startShell(null);
        this.process = tree.shell();
        this.inputPipe = openInputPipe(process);
        DaemonThreads.start("gridspace-command-errors", this::forwardErrors);
        this.reader = DaemonThreads.start("gridspace-command-output", this::readOutput);
        write(new byte[] {'\n'}); // the shell waits for this line
    }

    private static @Nullable InputStream openInputPipe(Process process) {
        try {
            return new FileInputStream("/proc/" + process.pid() + "/fd/0");
        } catch (IOException e) {
            return null;
        }
    }

    /** Sends a line with its line end. Does not block, provided that the command has read the previous line. */
    public void send(byte[] line) {
        isSent = false;
        if (line.length < PipedCommand.PIPE_BYTES) {
            isSent = write(line);
        } else {
            DaemonThreads.start("gridspace-command-input", () -> isSent = write(line));
        }
    }

    private boolean write(byte[] bytes) {
        try {
            OutputStream input = process.getOutputStream();
            input.write(bytes);
            input.flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the command is known to have read the whole line that was sent last. */
    public boolean hasRead() {
        try {
            return isSent && inputPipe != null && inputPipe.available() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the next output, or null if there is none within the given time. */
    public @Nullable Output poll(long millis) throws InterruptedException {
        Output output = outputs.poll(millis, TimeUnit.MILLISECONDS);
        if (output != null || process.isAlive()) {
            return output;
        }
        // The last line may be on its way, and a process that the command has left behind may keep the output open.
        return Objects.requireNonNullElse(outputs.poll(EXIT_MILLIS, TimeUnit.MILLISECONDS), new End());
    }

    /** Treats the first bytes of a line as a line that the command has printed to standard error. */
    public void passOn(Line line, int length) throws IOException {
        byte[] message = Arrays.copyOf(line.bytes(), length + 1);
        message[length] = '\n';
        PipedCommand.forward(new ByteArrayInputStream(message), errorEnd);
    }

    /** Keeps what the command has printed so far out of the reason for a later failure. */
    public void forgetErrors() {
        errorEnd.set(new byte[0]);
    }

    private void forwardErrors() {
        try {
            errorsEnded.complete(PipedCommand.forward(process.getErrorStream(), errorEnd));
        } catch (IOException closed) {
            errorsEnded.complete(false);
        }
    }

    private void readOutput() {
        try {
            outputs.put(readLines());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Passes on each complete line, and returns why no more follow. */
    private Output readLines() throws InterruptedException {
        byte[] buffer = new byte[BUFFER_BYTES];
        var line = new ByteArrayOutputStream();
        try (InputStream output = process.getInputStream()) {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                int start = 0;
                for (int i = 0; i < count; i++) {
                    if (buffer[i] == '\n') {
                        line.write(buffer, start, i - start);
                        outputs.put(new Line(line.toByteArray()));
                        line = new ByteArrayOutputStream();
                        start = i + 1;
                    }
                }
                line.write(buffer, start, count - start);
                if (line.size() > PipedCommand.MAX_OUTPUT_BYTES) {
                    return new Overflow(PipedCommand.MAX_OUTPUT_BYTES);
                }
            }
            return new End();
        } catch (IOException closed) {
            return new End();
        }
    }

    /** Returns why the output has ended, in the form in which {@link PipedCommand} reports a failure. */
    public String endReason() throws InterruptedException, ExecutionException {
        if (!process.waitFor(EXIT_MILLIS, TimeUnit.MILLISECONDS)) {
            return withErrors("the command has closed its standard output");
        }
        errorsEnded.completeOnTimeout(false, EXIT_MILLIS, TimeUnit.MILLISECONDS).get();
        return withErrors(
                process.exitValue() == 0
                        ? "the command has exited without an answer"
                        : "exit code " + process.exitValue());
    }

    /** Adds the end of what the command has printed to standard error since {@link #forgetErrors}. */
    public String withErrors(String failure) {
        return PipedCommand.reason(failure, Objects.requireNonNull(errorEnd.get()));
    }

    /** Returns the verdict on a command that has not answered, which depends on its exit code if it has one. */
    public Verdict verdict(String reason) {
        return command.codes().verdictOn(process, reason);
    }

    /** Closes the command's standard input. The future completes when it has exited, and its messages have been passed on. */
    public CompletableFuture<?> endInput() {
        closeQuietly(process.getOutputStream());
        return process.onExit().thenCombine(errorsEnded, (exited, ended) -> exited);
    }

    /** Ends the command and all processes that it has started. */
    @Override
    public void close() {
        tree.end();
        reader.interrupt();
        if (inputPipe != null) {
            closeQuietly(inputPipe); // releases a thread that is still sending
        }
    }

    private static void closeQuietly(Closeable stream) {
        try {
            stream.close();
        } catch (IOException ignored) {
            // The command has exited.
        }
    }
}
