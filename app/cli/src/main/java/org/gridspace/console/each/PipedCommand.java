package org.gridspace.console.each;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.consumer.Verdict.Cause;
import org.gridspace.common.SelfContained;
import org.gridspace.disk.ProcessTree;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's handler that runs a program with the entry as its standard input. It returns its {@link Verdict}, whose
 * only result is the program's standard output as a byte array. Immutable.
 *
 * @param timeoutMillis 0 for no limit
 * @param variables changes to the environment, in which an empty value removes a variable
 * @param codes the exit codes with which the command decides about its entry
 */
@SelfContained
public record PipedCommand(String line, long timeoutMillis, Map<String, String> variables, ExitCodes codes)
        implements EntryHandler<byte[]> {
    private static final long serialVersionUID = 1L;
    static final int MAX_OUTPUT_BYTES = 32 << 20;
    private static final int REASON_BYTES = 900;
    private static final Set<Integer> START_FAILURE_CODES = Set.of(126, 127);

    /** An input of this size fits into a pipe, so writing it cannot block. */
    static final int PIPE_BYTES = 4096;

    /** The time within which a signal that has ended a command also reaches this process. */
    public static final long SIGNAL_MILLIS = 100;

    private static final long POLL_MILLIS = 100;
    private static final long END_OF_OUTPUT_MILLIS = 5_000;

    /** The exit codes that reject an entry, and those that postpone it by the given time. */
    @SelfContained
    public record ExitCodes(Set<Integer> rejecting, Set<Integer> postponing, long delayMillis) implements Serializable {
        /** Gives no code a meaning. */
        public static final ExitCodes NONE = new ExitCodes(Set.of(), Set.of(), 0);

        private static final long serialVersionUID = 1L;

        /** Returns the verdict on a command that has failed or, if its shell is still alive, is about to be ended. */
        Verdict verdictOn(Process shell, String reason) {
            if (shell.isAlive()) {
                return new Verdict.Failed(reason);
            }
            int code = shell.exitValue();
            if (rejecting.contains(code)) {
                return new Verdict.Rejected(reason, null);
            } else if (postponing.contains(code)) {
                return new Verdict.Postponed(reason, delayMillis, true);
            }
            return new Verdict.Failed(
                    reason, null, START_FAILURE_CODES.contains(code) ? Cause.CANNOT_START : Cause.ORDINARY);
        }
    }

    /** A task that runs a command without input, and returns whether it has succeeded. */
    @SelfContained
    public record Once(PipedCommand command) implements Callable<Boolean>, Serializable {
        private static final long serialVersionUID = 1L;

        @Override
        public Boolean call() throws Exception {
            return command.handle(new byte[0]).get(0) instanceof Verdict.Handled;
        }
    }

    /** Returns a command that takes its words as they are, without any shell syntax. */
    public static PipedCommand of(
            List<String> words, long timeoutMillis, Map<String, String> variables, ExitCodes codes) {
        String exec = words.get(0).startsWith("-") ? "exec -- " : "exec "; // dash takes -- for the program
        return new PipedCommand(
                words.stream().map(ShellText::quote).collect(Collectors.joining(" ", exec, "")),
                timeoutMillis,
                variables,
                codes);
    }

    /** Returns a command that runs a script for bash or any other POSIX shell, with one argument. */
    public static PipedCommand ofScript(String script, String argument) {
        return new PipedCommand("set -- " + ShellText.quote(argument) + "; " + script, 0, Map.of(), ExitCodes.NONE);
    }

    /** Starts a shell that runs the command once it has read an empty line. */
    ProcessTree startShell(@Nullable RunningAttempt attempt) throws IOException {
        var builder = new ProcessBuilder();
        variables.forEach(
                (name, value) -> builder.environment().compute(name, (same, old) -> value.isEmpty() ? null : value));
        if (attempt != null) {
            builder.environment().put("GRIDSPACE_ATTEMPT", Integer.toString(attempt.number()));
        }
        return ProcessTree.startInAnyShell(builder, "read -r _; " + line);
    }

    @Override
    public List<Verdict> handle(byte[] input) throws Exception {
        var errorEnd = new AtomicReference<>(new byte[0]);
        try (ProcessTree tree = startShell(RunningAttempt.ofThisThread())) {
            Process process = tree.shell();
            FutureTask<byte[]> output = start(() -> exchange(input, process));
            FutureTask<Boolean> errors = start(() -> forward(process.getErrorStream(), errorEnd));
            String failure = await(process, output);
            isDoneSoon(errors, failure == null || process.isAlive() ? POLL_MILLIS : END_OF_OUTPUT_MILLIS);
            return List.of(
                    failure == null
                            ? new Verdict.Handled(List.of(output.get()))
                            : codes.verdictOn(process, reason(failure, Objects.requireNonNull(errorEnd.get()))));
        }
    }

    /** Returns why the command has failed, or null if it has succeeded and its output is complete. */
    private @Nullable String await(Process process, FutureTask<byte[]> output) throws Exception {
        long startNanos = System.nanoTime();
        boolean hasEnded;
        do {
            hasEnded = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (hasEnded && process.exitValue() == 0 && !isDoneSoon(output, END_OF_OUTPUT_MILLIS)) {
                return "the command has left a process behind that keeps its standard output open; redirect that output";
            } else if (output.isDone() && output.get().length > MAX_OUTPUT_BYTES) {
                return "the command has printed more than " + (MAX_OUTPUT_BYTES >> 20) + " MiB";
            } else if (!hasEnded
                    && timeoutMillis > 0
                    && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) >= timeoutMillis) {
                return "the command was killed because it timed out";
            }
        } while (!hasEnded);
        return process.exitValue() == 0 ? null : "exit code " + process.exitValue();
    }

    private static boolean isDoneSoon(FutureTask<?> task, long millis) throws InterruptedException, ExecutionException {
        try {
            task.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private static <T> FutureTask<T> start(Callable<T> work) {
        var task = new FutureTask<>(work);
        new Thread(task, "gridspace-command-stream").start(); // It ends with the stream.
        return task;
    }

    /**
     * Returns the output up to its end. When a process exits, the JDK cuts off what its children have yet to write, unless a reader
     * holds the stream's monitor. So the shell waits for an empty line, which it gets only under that monitor.
     */
    private static byte[] exchange(byte[] input, Process process) throws IOException {
        InputStream output = process.getInputStream();
        synchronized (output) {
            if (input.length < PIPE_BYTES) {
                feed(input, process);
            } else {
                start(() -> feed(input, process));
            }
            return output.readNBytes(MAX_OUTPUT_BYTES + 1);
        }
    }

    /** Puts the last line first, because tables shorten a reason. */
    static String reason(String failure, byte[] errorEnd) {
        String said = new String(errorEnd, StandardCharsets.UTF_8).strip();
        int last = said.lastIndexOf('\n');
        return failure
                + (said.isEmpty() ? "" : ": " + said.substring(last + 1))
                + (last < 0 ? "" : " (earlier lines: " + said.substring(0, last) + ")");
    }

    /** Returns false if the command has not read all of its input, which it need not. */
    private static boolean feed(byte[] input, Process process) {
        try (OutputStream in = process.getOutputStream()) {
            in.write('\n');
            in.write(input);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Copies a command's standard error to that of this process, and keeps its end. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    static boolean forward(InputStream errors, AtomicReference<byte[]> end) throws IOException {
        byte[] buffer = new byte[PIPE_BYTES];
        for (int count = errors.read(buffer); count >= 0; count = errors.read(buffer)) {
            end.accumulateAndGet(Arrays.copyOf(buffer, count), PipedCommand::endOfBoth);
            System.err.write(buffer, 0, count);
            System.err.flush();
        }
        return true;
    }

    private static byte[] endOfBoth(byte[] first, byte[] second) {
        byte[] all = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        return Arrays.copyOfRange(all, Math.max(0, all.length - REASON_BYTES), all.length);
    }
}
