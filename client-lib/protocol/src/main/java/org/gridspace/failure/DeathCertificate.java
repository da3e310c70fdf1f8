package org.gridspace.failure;

import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the end of a child process that ran a task. Immutable. All of it is the word of a worker that may be
 * a stranger's, and the output is that of the task itself; so everything is bounded and cleared of control characters when
 * the certificate is made, whoever wrote it.
 */
public final class DeathCertificate implements Serializable {
    /** The most lines of output. */
    public static final int MAX_LINES = 20;
    /** The most characters of one line, or of a name. */
    public static final int MAX_LINE = 1_000;

    private static final long serialVersionUID = 1L;
    private static final int MAX_NAME = 100;
    private static final int SIGNALS = 64;

    private final @Nullable String limit;
    private final boolean measured;
    private final @Nullable Integer exitCode;
    private final @Nullable Integer signal;
    private final ArrayList<String> lastOutput;
    private final @Nullable Instant lastHeartbeat;
    private final @Nullable String worker;
    private final @Nullable Duration ran;

    private DeathCertificate(Builder builder) {
        limit = builder.limit;
        measured = builder.measured && limit != null;
        exitCode = builder.exitCode;
        signal = builder.signal;
        lastOutput = new ArrayList<>(builder.lastOutput);
        lastHeartbeat = builder.lastHeartbeat;
        worker = builder.worker;
        ran = builder.ran;
    }

    /** The limit that the task ran into, named as in policy files ({@code "wall-time"}, {@code "memory"}, …), if any. */
    public Optional<String> limit() {
        return Optional.ofNullable(limit);
    }

    /**
     * Who names the limit: true if the worker saw by itself that it was reached, by its clock, a count of its own, or the
     * signal of the kernel; false if the child's Java said so. A task that takes its child over can make that up, but it
     * harms only its own job's certificate.
     */
    public boolean isMeasured() {
        return measured;
    }

    /** The exit code of the child; empty if a signal ended it, or nobody knows. */
    public Optional<Integer> exitCode() {
        return Optional.ofNullable(exitCode);
    }

    /** The number of the signal that ended the child, 9 where the worker killed it. */
    public Optional<Integer> signal() {
        return Optional.ofNullable(signal);
    }

    /** What the child printed last, oldest first: at most 20 lines of at most 1,000 characters. */
    public List<String> lastOutput() {
        return List.copyOf(lastOutput);
    }

    /** When the child last answered its worker, by the worker's clock; it is asked about every second. */
    public Optional<Instant> lastHeartbeat() {
        return Optional.ofNullable(lastHeartbeat);
    }

    /** The worker's name. */
    public Optional<String> worker() {
        return Optional.ofNullable(worker);
    }

    /** How long the task had been running. */
    public Optional<Duration> ran() {
        return Optional.ofNullable(ran);
    }

    /** All of it in one line, for people. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (limit != null) {
            parts.add("limit " + limit + (measured ? "" : " (by the child's word)"));
        }
        if (exitCode != null) {
            parts.add("exit code " + exitCode);
        }
        if (signal != null) {
            parts.add("signal " + signal);
        }
        if (ran != null) {
            parts.add("ran " + ran.toMillis() + " ms");
        }
        if (lastHeartbeat != null) {
            parts.add("last heartbeat " + lastHeartbeat);
        }
        if (worker != null) {
            parts.add("worker " + worker);
        }
        if (!lastOutput.isEmpty()) {
            parts.add("last output: " + String.join(" | ", lastOutput));
        }
        return parts.isEmpty() ? "nothing is known" : String.join(", ", parts);
    }

    /** The same text without control characters, in one line and cut, so that a terminal or log can be shown it. */
    public static String cleaned(String text, int most) {
        return cleaned(text, most, false);
    }

    /** The same for a text of several lines. */
    public static String cleanedLines(String text, int most) {
        return cleaned(text, most, true);
    }

    private static String cleaned(String text, int most, boolean lines) {
        int length = Math.min(text.length(), most);
        var clean = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (isHarmless(c) || lines && c == '\n') {
                clean.append(c);
            } else {
                clean.append(c == '\t' ? ' ' : '?');
            }
        }
        return clean.toString();
    }

    /** Control characters steer terminals, format characters turn the direction of what follows. */
    private static boolean isHarmless(char c) {
        int type = Character.getType(c);
        return type != Character.CONTROL
                && type != Character.FORMAT
                && type != Character.LINE_SEPARATOR
                && type != Character.PARAGRAPH_SEPARATOR;
    }

    /** Collects what is known; what isn't told stays unknown. Not thread-safe. */
    public static final class Builder {
        private @Nullable String limit;
        private boolean measured;
        private @Nullable Integer exitCode;
        private @Nullable Integer signal;
        private List<String> lastOutput = List.of();
        private @Nullable Instant lastHeartbeat;
        private @Nullable String worker;
        private @Nullable Duration ran;

        /** Nothing is known yet. */
        public Builder() {}

        /** The limit, and whether the worker measured it. */
        public Builder limit(@Nullable String name, boolean byTheWorker) {
            limit = name == null || name.isBlank() ? null : cleaned(name, MAX_NAME);
            measured = byTheWorker;
            return this;
        }

        /** How the process ended; a signal number that no kernel knows is dropped. */
        public Builder end(@Nullable Integer code, @Nullable Integer signalNumber) {
            exitCode = code;
            signal = signalNumber == null || signalNumber < 1 || signalNumber > SIGNALS ? null : signalNumber;
            return this;
        }

        /** What it printed last; the last lines of it count. */
        public Builder lastOutput(List<String> lines) {
            lastOutput = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                    .map(line -> cleaned(line, MAX_LINE))
                    .toList();
            return this;
        }

        /** When it last answered. */
        public Builder lastHeartbeat(@Nullable Instant at) {
            lastHeartbeat = at;
            return this;
        }

        /** Who ran it. */
        public Builder worker(@Nullable String name) {
            worker = name == null ? null : cleaned(name, MAX_NAME);
            return this;
        }

        /** How long; a negative time is dropped. */
        public Builder ran(@Nullable Duration time) {
            ran = time == null || time.isNegative() ? null : time;
            return this;
        }

        /** The certificate. */
        public DeathCertificate build() {
            return new DeathCertificate(this);
        }
    }
}
