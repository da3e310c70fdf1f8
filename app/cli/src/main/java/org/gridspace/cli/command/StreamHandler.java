package org.gridspace.cli.command;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.common.Backoff;
import org.gridspace.console.each.CommandOutcome;
import org.gridspace.console.each.CommandOutcome.Failure;
import org.gridspace.console.each.LineProcess;
import org.gridspace.console.each.PipedCommand;
import org.jspecify.annotations.Nullable;

/**
 * The handler of {@code consume --stream}. It sends each entry to an idle command, and starts one if there is none. Its one result
 * is a {@link StreamAnswer}, or a {@link Failure}, after which that command has been ended. Thread-safe.
 */
final class StreamHandler implements EntryHandler<byte[]> {
    private static final long POLL_MILLIS = 100;
    private static final long EXIT_MILLIS = 2_000;

    /** The number of lines that a command may print before its first answer. The limit ends a command that only prints. */
    private static final int MAX_MESSAGES = 10_000;

    private static final Backoff START_DELAY_MILLIS = new Backoff(100, 5_000);
    private static final String BUFFERING =
            "a command must read one line at a time, and flush each answer with its ticket,"
                    + " as Python does with print(..., flush=True) and jq with --unbuffered";

    private final PipedCommand command;
    private final StartTimes startTimes;
    private final Consumer<String> warnings;
    private final Deque<LineProcess> idle = new ConcurrentLinkedDeque<>();
    private final AtomicBoolean hasHinted = new AtomicBoolean();
    private final AtomicLong startDelayMillis = new AtomicLong();
    private volatile boolean hasAnswered;

    /**
     * The times that concern a command's first entry.
     *
     * @param untimed the longest time before the command reads that entry that does not count toward the timeout
     * @param hint the time without any answer after which the user is told about buffering
     */
    record StartTimes(Duration untimed, Duration hint) {
        static final StartTimes DEFAULT = new StartTimes(Duration.ofMinutes(1), Duration.ofSeconds(10));
    }

    StreamHandler(PipedCommand command, StartTimes startTimes, Consumer<String> warnings) {
        this.command = command;
        this.startTimes = startTimes;
        this.warnings = warnings;
    }

    /** A command may exit or print a further line just after an answer. That must not cost the next entry an attempt. */
    @Override
    public List<CommandOutcome> handle(byte[] entry) throws Exception {
        LineProcess used = idle.pollFirst();
        CommandOutcome outcome = used == null ? null : exchange(used, false, entry);
        if (outcome instanceof Failure failure && failure.mayBeLate()) {
            warnings.accept("restarting the command without using an attempt: " + failure.reason());
            outcome = null;
        }
        if (outcome == null) {
            TimeUnit.MILLISECONDS.sleep(startDelayMillis.get());
            outcome = exchange(new LineProcess(command), true, entry);
        }
        return List.of(outcome);
    }

    /** Returns an answer and keeps the command, or returns a failure and ends it. */
    private CommandOutcome exchange(LineProcess process, boolean isNew, byte[] entry) throws Exception {
        CommandOutcome outcome = null;
        try {
            outcome = isNew || process.poll(0) == null
                    ? ask(process, isNew, entry)
                    : new Failure("the command has exited or printed a line while it had no entry", true);
            if (isNew) { // slows the restarts of a command that fails before it reads anything
                boolean hasStarted = outcome instanceof StreamAnswer || process.hasRead();
                startDelayMillis.updateAndGet(delay -> hasStarted ? 0 : START_DELAY_MILLIS.after(delay));
            }
            return outcome;
        } finally {
            if (outcome instanceof StreamAnswer) {
                hasAnswered = true;
                process.forgetErrors();
                idle.addFirst(process);
            } else {
                process.close();
            }
        }
    }

    private CommandOutcome ask(LineProcess process, boolean isNew, byte[] entry) throws Exception {
        String ticket = Long.toHexString(ThreadLocalRandom.current().nextLong());
        process.send(request(entry, ticket));
        LineProcess.Output output = await(process, isNew, ticket);
        if (output instanceof LineProcess.Line line) {
            try {
                return StreamAnswer.parse(new ByteArrayInputStream(line.bytes()), ticket);
            } catch (StreamAnswer.Malformed e) {
                return new Failure("the command's answer is invalid: " + e.getMessage(), false);
            } catch (IllegalArgumentException e) {
                return new Failure(
                        "the command has printed a line that is not an answer: " + e.getMessage()
                                + "; print messages to standard error",
                        true);
            }
        } else if (output instanceof LineProcess.Overflow overflow) {
            return new Failure(
                    "the command has printed a line of more than " + (overflow.limitBytes() >> 20) + " MiB", true);
        }
        String reason = output == null ? process.withErrors(timeoutReason()) : process.endReason();
        boolean hasRead = process.hasRead();
        if (isNew || hasRead) {
            process.throwIfDecided(reason);
        }
        return new Failure(reason, !hasRead, output != null && process.cannotStart());
    }

    private String timeoutReason() {
        return "the command was killed because it timed out"
                + (hasAnswered ? "" : " before its first answer; " + BUFFERING);
    }

    /** Adds two members to an entry's line. The ticket is last, so that a command cannot answer before it has read the line. */
    private static byte[] request(byte[] entry, String ticket) {
        int attempt = Objects.requireNonNull(RunningAttempt.ofThisThread()).number();
        byte[] end = (",\"attempt\":" + attempt + ",\"ticket\":\"" + ticket + "\"}\n").getBytes(StandardCharsets.UTF_8);
        int kept = entry.length - "}\n".length();
        byte[] line = Arrays.copyOf(entry, kept + end.length);
        System.arraycopy(end, 0, line, kept, end.length);
        return line;
    }

    /** Returns the command's next output, or null after the timeout. Passes on the messages of a new command instead. */
    private LineProcess.@Nullable Output await(LineProcess process, boolean isNew, String ticket)
            throws InterruptedException, IOException {
        long sentNanos = System.nanoTime();
        long untimedMillis = 0;
        int messagesLeft = isNew ? MAX_MESSAGES : 0;
        while (true) {
            LineProcess.Output output = process.poll(POLL_MILLIS);
            if (output instanceof LineProcess.Line line && messagesLeft > 0) {
                messagesLeft--;
                output = withoutMessage(process, line, ticket);
            }
            if (output != null) {
                return output;
            }
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNanos);
            if (isNew && !process.hasRead()) {
                untimedMillis = Math.min(millis, startTimes.untimed().toMillis());
            }
            if (command.timeoutMillis() > 0 && millis - untimedMillis >= command.timeoutMillis()) {
                return null;
            } else if (!hasAnswered && millis >= startTimes.hint().toMillis() && !hasHinted.getAndSet(true)) {
                warnings.accept("the command has not answered its first entry after "
                        + startTimes.hint().toSeconds()
                        + " s. It may still be starting or working; otherwise, note that "
                        + BUFFERING);
            }
        }
    }

    /** Passes on the part of a line that is a message, and returns the answer that follows it, if there is one. */
    private static LineProcess.@Nullable Line withoutMessage(LineProcess process, LineProcess.Line line, String ticket)
            throws IOException {
        byte[] bytes = line.bytes();
        int start = StreamAnswer.startIn(bytes, ticket);
        if (start != 0) {
            process.passOn(line, start < 0 ? bytes.length : start);
        }
        return start < 0 ? null : new LineProcess.Line(Arrays.copyOfRange(bytes, start, bytes.length));
    }

    /** Ends the input of the idle commands, and gives them a moment to exit. */
    void endInput() {
        List<CompletableFuture<?>> exits = new ArrayList<>();
        for (LineProcess process = idle.pollFirst(); process != null; process = idle.pollFirst()) {
            exits.add(process.endInput());
        }
        CompletableFuture.allOf(exits.toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, EXIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }
}
