package org.gridspace.failure;

import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gridspace.annotation.PublicApi;
import org.gridspace.common.Texts;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a sandbox process exited while it was running a task. Available from {@link TaskFailed#certificate()}.
 *
 * <p>The information is reported by a worker, which may be untrusted, and the output comes from the task itself. All
 * text is therefore truncated and stripped of control characters when an instance is built, regardless of its source.
 * Immutable.
 */
@PublicApi
public final class DeathCertificate implements Serializable {
    /** The maximum number of output lines that are kept. */
    public static final int MAX_LINES = 20;
    /** The maximum length of an output line, in characters. */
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

    /**
     * Returns the resource limit that the task exceeded.
     *
     * @return the name of the limit as used in policy files, such as {@code "wall-time"} or {@code "memory"}, or empty
     *     if no limit was reported
     */
    public Optional<String> limit() {
        return Optional.ofNullable(limit);
    }

    /**
     * Returns whether the worker itself observed that the limit was exceeded, using its clock, its own counters or a
     * signal from the kernel. Otherwise the limit was reported by the JVM of the sandbox process. A task that takes
     * control of that process can forge such a report, but this affects only the reports of its own job.
     *
     * @return true if the worker measured the limit; false if the sandbox process reported it or there is no limit
     */
    public boolean isMeasured() {
        return measured;
    }

    /**
     * Returns the exit code of the sandbox process.
     *
     * @return the exit code, or empty if it is unknown or a signal terminated the process
     */
    public Optional<Integer> exitCode() {
        return Optional.ofNullable(exitCode);
    }

    /**
     * Returns the signal that terminated the sandbox process.
     *
     * @return the signal number, which is 9 if the worker killed the process, or empty if no signal is known
     */
    public Optional<Integer> signal() {
        return Optional.ofNullable(signal);
    }

    /**
     * Returns the last lines that the sandbox process printed.
     *
     * @return an unmodifiable list of at most 20 lines of at most 1,000 characters each, oldest first
     */
    public List<String> lastOutput() {
        return List.copyOf(lastOutput);
    }

    /**
     * Returns when the sandbox process last responded to its worker, which pings it about once a second.
     *
     * @return the time by the worker's clock, or empty if unknown
     */
    public Optional<Instant> lastHeartbeat() {
        return Optional.ofNullable(lastHeartbeat);
    }

    /**
     * Returns the name of the worker that ran the task.
     *
     * @return the name, or empty if unknown
     */
    public Optional<String> worker() {
        return Optional.ofNullable(worker);
    }

    /**
     * Returns how long the task had been running when the process exited.
     *
     * @return the duration, or empty if unknown
     */
    public Optional<Duration> ran() {
        return Optional.ofNullable(ran);
    }

    /** Returns a one-line, human-readable summary of all known details. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (limit != null) {
            parts.add("limit " + limit + (measured ? "" : " (reported by the sandbox process)"));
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
        return parts.isEmpty() ? "no details available" : String.join(", ", parts);
    }

    /**
     * Sanitizes untrusted text for display on one line of a terminal or log. Tabs become spaces; other control
     * characters, format characters and line separators become {@code ?}.
     *
     * @param text the text to sanitize
     * @param maxLength the maximum number of characters to keep
     * @return the sanitized and truncated text
     */
    public static String cleaned(String text, int maxLength) {
        return Texts.cleaned(text, maxLength);
    }

    /**
     * Sanitizes text like {@link #cleaned(String, int)}, but keeps line feeds.
     *
     * @param text the text to sanitize
     * @param maxLength the maximum number of characters to keep
     * @return the sanitized and truncated text
     */
    public static String cleanedLines(String text, int maxLength) {
        return Texts.cleanedLines(text, maxLength);
    }

    /** Builds a {@link DeathCertificate}. Details that are not set remain unknown. Not thread-safe. */
    public static final class Builder {
        private @Nullable String limit;
        private boolean measured;
        private @Nullable Integer exitCode;
        private @Nullable Integer signal;
        private List<String> lastOutput = List.of();
        private @Nullable Instant lastHeartbeat;
        private @Nullable String worker;
        private @Nullable Duration ran;

        /** Creates a builder with no details set. */
        public Builder() {}

        /**
         * Sets the resource limit that the task exceeded.
         *
         * @param name the name of the limit, truncated to 100 characters; null or blank for none
         * @param byTheWorker whether the worker itself measured the limit
         * @return this builder
         */
        public Builder limit(@Nullable String name, boolean byTheWorker) {
            limit = name == null || name.isBlank() ? null : cleaned(name, MAX_NAME);
            measured = byTheWorker;
            return this;
        }

        /**
         * Sets how the process exited.
         *
         * @param code the exit code, or null if unknown
         * @param signalNumber the terminating signal, or null for none; a number outside 1 to 64 is treated as null
         * @return this builder
         */
        public Builder end(@Nullable Integer code, @Nullable Integer signalNumber) {
            exitCode = code;
            signal = signalNumber == null || signalNumber < 1 || signalNumber > SIGNALS ? null : signalNumber;
            return this;
        }

        /**
         * Sets the last output of the process.
         *
         * @param lines the output, oldest line first; only the last {@value DeathCertificate#MAX_LINES} lines are kept
         * @return this builder
         */
        public Builder lastOutput(List<String> lines) {
            lastOutput = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                    .map(line -> cleaned(line, MAX_LINE))
                    .toList();
            return this;
        }

        /**
         * Sets when the process last responded to its worker.
         *
         * @param at the time, or null if unknown
         * @return this builder
         */
        public Builder lastHeartbeat(@Nullable Instant at) {
            lastHeartbeat = at;
            return this;
        }

        /**
         * Sets the worker that ran the task.
         *
         * @param name the name of the worker, truncated to 100 characters; null if unknown
         * @return this builder
         */
        public Builder worker(@Nullable String name) {
            worker = name == null ? null : cleaned(name, MAX_NAME);
            return this;
        }

        /**
         * Sets how long the task had been running.
         *
         * @param time the duration; null or negative if unknown
         * @return this builder
         */
        public Builder ran(@Nullable Duration time) {
            ran = time == null || time.isNegative() ? null : time;
            return this;
        }

        /**
         * Creates an instance with the details that have been set.
         *
         * @return a new {@code DeathCertificate}
         */
        public DeathCertificate build() {
            return new DeathCertificate(this);
        }
    }
}
