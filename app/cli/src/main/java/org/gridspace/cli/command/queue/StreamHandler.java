package org.gridspace.cli.command.queue;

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
import org.gridspace.client.consumer.Verdict;
import org.gridspace.common.Backoff;
import org.gridspace.console.each.LineProcess;
import org.gridspace.console.each.PipedCommand;
import org.jspecify.annotations.Nullable;

/**
 * The handler of {@code consume --stream}. It sends each entry to an idle command, and starts one if there is none. It returns its
 * {@link Verdict}. A command that has not answered is ended. Thread-safe.
 */
final class StreamHandler implements EntryHandler<byte[]> {
    private static final long POLL_MILLIS = 100;
    private static final long EXIT_MILLIS = 2_000;

    /** The number of lines that a command may print before an answer. The limit ends a command that only prints. */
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

    /** Tells how a command has reacted to an entry. */
    private enum Reaction {
        ANSWERED,
        FAILED,
        /** It has failed before it read this entry. */
        FAILED_EARLIER
    }

    private record Exchange(Verdict verdict, Reaction reaction) {
        static Exchange failed(String reason, boolean isEarlier) {
            return new Exchange(new Verdict.Failed(reason), isEarlier ? Reaction.FAILED_EARLIER : Reaction.FAILED);
        }
    }

    StreamHandler(PipedCommand command, StartTimes startTimes, Consumer<String> warnings) {
        this.command = command;
        this.startTimes = startTimes;
        this.warnings = warnings;
    }

    /** A command may exit or answer again just after an answer. That must not cost the next entry an attempt. */
    @Override
    public List<Verdict> handle(byte[] entry) throws Exception {
        LineProcess used = idle.pollFirst();
        Exchange exchange = used == null ? null : exchange(used, false, entry);
        if (exchange != null
                && exchange.reaction() == Reaction.FAILED_EARLIER
                && exchange.verdict() instanceof Verdict.Failed failed) {
            warnings.accept("restarting the command without using an attempt: " + failed.reason());
            exchange = null;
        }
        if (exchange == null) {
            TimeUnit.MILLISECONDS.sleep(startDelayMillis.get());
            exchange = exchange(new LineProcess(command), true, entry);
        }
        if (exchange.reaction() != Reaction.ANSWERED) {
            TimeUnit.MILLISECONDS.sleep(PipedCommand.SIGNAL_MILLIS); // if Ctrl-C was the cause, no attempt must count
        }
        return List.of(exchange.verdict());
    }

    /** Keeps the command if it answers, and ends it otherwise. */
    private Exchange exchange(LineProcess process, boolean isNew, byte[] entry) throws Exception {
        boolean isAnswered = false;
        try {
            Exchange exchange = isNew || passOnMessages(process)
                    ? ask(process, isNew, entry)
                    : Exchange.failed("the command has exited or answered while it had no entry", true);
            isAnswered = exchange.reaction() == Reaction.ANSWERED;
            if (isNew) { // slows the restarts of a command that fails before it reads anything
                boolean hasStarted = isAnswered || process.hasRead();
                startDelayMillis.updateAndGet(delay -> hasStarted ? 0 : START_DELAY_MILLIS.after(delay));
            }
            return exchange;
        } finally {
            if (isAnswered) {
                hasAnswered = true;
                process.forgetErrors();
                idle.addFirst(process);
            } else {
                process.close();
            }
        }
    }

    private Exchange ask(LineProcess process, boolean isNew, byte[] entry) throws Exception {
        String ticket = newTicket();
        process.send(request(entry, ticket));
        LineProcess.Output output = await(process, isNew, ticket);
        if (output instanceof LineProcess.Line line) {
            try {
                return new Exchange(
                        StreamAnswer.parse(new ByteArrayInputStream(line.bytes()), ticket), Reaction.ANSWERED);
            } catch (StreamAnswer.Malformed e) {
                return Exchange.failed("the command's answer is invalid: " + e.getMessage(), false);
            } catch (IllegalArgumentException e) {
                return Exchange.failed(
                        "the command has printed a line that is not an answer: " + e.getMessage()
                                + "; print messages to standard error",
                        !process.hasRead());
            }
        } else if (output instanceof LineProcess.Overflow overflow) {
            return Exchange.failed(
                    "the command has printed a line of more than " + (overflow.limitBytes() >> 20) + " MiB",
                    !process.hasRead());
        }
        String reason = output == null ? process.withErrors(timeoutReason()) : process.endReason();
        if (!isNew && !process.hasRead()) {
            return Exchange.failed(reason, true);
        }
        Verdict verdict = process.verdict(reason);
        // Any answer has shown that the command can start.
        return new Exchange(
                hasAnswered && verdict instanceof Verdict.Failed ? new Verdict.Failed(reason) : verdict,
                Reaction.FAILED);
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

    /** Returns the command's next output, or null after the timeout. Passes on its messages instead. */
    private LineProcess.@Nullable Output await(LineProcess process, boolean isNew, String ticket)
            throws InterruptedException, IOException {
        long sentNanos = System.nanoTime();
        long untimedMillis = 0;
        int messagesLeft = MAX_MESSAGES;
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

    /** Passes on what an idle command has printed since its answer, and returns whether that was nothing but messages. */
    private static boolean passOnMessages(LineProcess process) throws InterruptedException, IOException {
        for (int i = 0; i < MAX_MESSAGES; i++) {
            LineProcess.Output output = process.poll(0);
            if (!(output instanceof LineProcess.Line line) || withoutMessage(process, line, newTicket()) != null) {
                return output == null;
            }
        }
        return false;
    }

    private static String newTicket() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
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
