package org.gridspace.job;

import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/** The outcome of a task, written by the worker that ran it. In a template, null fields match any value. */
@Internal
public class ResultEntry implements Entry {
    /** The maximum length of {@link #lastOutput}, in characters. */
    public static final int MAX_OUTPUT = 20_020;

    private static final long serialVersionUID = 1L;

    /** The ways in which a task can finish. */
    public enum Kind {
        /** The task returned a value. */
        RETURNED,
        /** The task threw an exception. */
        THREW,
        /** One of the task's classes could not be loaded, or the task could not be deserialized. */
        NOT_LOADABLE,
        /**
         * The task's sandbox process crashed or was killed because of the task. {@link ResultEntry#limit} and the
         * following fields give the details.
         */
        DIED,
        /** The master cancelled the task. */
        CANCELLED,
        /** The task could not be completed for another reason, such as a result that is too large to send. */
        FAILED,
        /**
         * The worker could not fetch the task's code, or could not store a result that would fit into a commit. A consumer
         * does not count this against its entry.
         */
        STORAGE_FAILED,
        /** The task was rejected before it started, and no other worker may run it either. */
        REFUSED,
        /**
         * The task returned a value that is too large for an entry. {@link ResultEntry#value} contains a reference to
         * the value on the disks of the space's hosts, or in a file on the master's machine.
         */
        STORED;

        private final String text = name().toLowerCase(Locale.ROOT);

        /**
         * Parses {@link ResultEntry#kind}. Returns empty for an unknown kind, which a newer version may have written.
         */
        public static Optional<Kind> of(@Nullable String text) {
            for (Kind kind : values()) {
                if (kind.toString().equals(text)) {
                    return Optional.of(kind);
                }
            }
            return Optional.empty();
        }

        /** Returns the name in lower case, as stored in the entry. */
        @Override
        public String toString() {
            return text;
        }
    }

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The number of the task. */
    public @Nullable Integer number;
    /** The kind of outcome of the task, as returned by {@link Kind#toString}. */
    public @Nullable String kind;
    /** The serialized return value, or the serialized exception if it can be serialized. */
    public byte @Nullable [] value;
    /** The name of the exception's class, or of the class that could not be loaded. */
    public @Nullable String className;
    /** The exception's message, or a one-line description of the failure. */
    public @Nullable String message;
    /** The exception's stack trace on the worker, as text. */
    public @Nullable String stackTrace;
    /** The ID of the worker that ran the task. */
    public @Nullable String worker;

    /**
     * The limit of the worker's policy that the task exceeded, if any. This and the following fields are set only for a
     * task that died, unless stated otherwise.
     */
    public @Nullable String limit;
    /** Whether the worker itself measured that the limit was exceeded, rather than the sandbox process reporting it. */
    public @Nullable Boolean measured;
    /** The exit code of the sandbox process, if it exited. */
    public @Nullable Integer exitCode;
    /** The signal that terminated the sandbox process, if any. */
    public @Nullable Integer signal;
    /**
     * The last lines that the sandbox process printed, separated by line feeds; at most {@value #MAX_OUTPUT}
     * characters. For a task that did not die, this is the empty string if the task produced an {@link OutputEntry},
     * and otherwise null.
     */
    public @Nullable String lastOutput;
    /** The time at which the sandbox process last responded to its worker, in milliseconds since the epoch. */
    public @Nullable Long lastHeartbeat;
    /** The run time of the task in milliseconds. Set for a task that died and for a task of another owner. */
    public @Nullable Long ranMillis;

    /** Creates a template that matches every result. */
    public ResultEntry() {}

    /** Returns a template that matches all results of the given job. */
    public static ResultEntry template(UUID job) {
        var template = new ResultEntry();
        template.job = job;
        return template;
    }

    /** Returns a result in which only the job, task number and kind are set. */
    public static ResultEntry of(UUID job, int number, Kind kind) {
        var result = template(job);
        result.number = number;
        result.kind = kind.toString();
        return result;
    }

    /** Returns whether the worker has ended the attempt because its time was up. */
    public boolean isAtTimeLimit() {
        return Kind.DIED.toString().equals(kind) && ("wall-time".equals(limit) || "cpu-time".equals(limit));
    }
}
