package org.gridspace.sandbox.runtime;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * Builds the reply for a task that threw an exception. A throwable's message and serialization can run the job's code,
 * so their size is limited. If the throwable shows that a resource
 * limit was exceeded, the sandbox process exits. Confined to the task thread.
 */
final class ExceptionReporter {
    private static final int MAX_CAUSES = 16;
    private static final @Nullable UnsafeFieldAccessor DETAIL_MESSAGE =
            UnsafeFieldAccessor.of(Throwable.class, "detailMessage");

    private final Throwable thrown;
    private final boolean taskStarted;

    private final TaskInvocation call;
    private final LimitClassifier limitClassifier;
    private @Nullable String limit;
    private @Nullable String message;
    private String trace = "";
    private byte @Nullable [] serialized;

    ExceptionReporter(Throwable thrown, TaskInvocation call, LimitClassifier limitClassifier) {
        this.thrown = thrown;
        this.taskStarted = call.deserialized();

        this.call = call;
        this.limitClassifier = limitClassifier;
    }

    /** Leaves the unsent reply in {@code out}, or halts the process if the throwable indicates a limit. */
    void write(FrameOutput out, LimitExitHandler exitHandler) {
        try {
            describe();
        } catch (Throwable e) { // The throwable cannot even be printed, so report only its class.
            trace = thrown.getClass().getName();
        }
        if (limit != null) {
            exitHandler.exitAtLimit(limit, line(thrown.getClass().getName(), message), trace);
        }
        String missing = missingClass();
        if (missing != null) {
            out.begin(FrameType.NOT_LOADABLE).text(truncate(missing, SandboxProcessSettings.MAX_MESSAGE));
            out.text(truncate(thrown.getClass().getName() + ": " + message, 1_024));
            return;
        }
        out.begin(FrameType.THREW)
                .text(truncate(thrown.getClass().getName(), SandboxProcessSettings.MAX_MESSAGE))
                .text(message)
                .text(trace)
                .bytes(serialized);
    }

    private void describe() {
        limit = limitClassifier.limit(thrown);
        String fullMessage = thrown.getMessage();
        message = fullMessage == null ? null : truncate(fullMessage, SandboxProcessSettings.MAX_MESSAGE);
        BoundedWriter text = new BoundedWriter();
        try {
            thrown.printStackTrace(new PrintWriter(text));
        } catch (BoundedByteStream.OverflowException e) {
            text.append("…");
        }
        trace = text.toString();
        preserveNullPointerMessages();
        serialized = serialize();
    }

    /**
     * Stores the message of each {@code NullPointerException} in the exception. The JVM computes this message on
     * demand, and it would be lost in serialization.
     */
    private void preserveNullPointerMessages() {
        UnsafeFieldAccessor detailMessage = DETAIL_MESSAGE;
        Throwable next = thrown;
        for (int depth = 0; detailMessage != null && next != null && depth < MAX_CAUSES; depth++) {
            if (next.getClass() == NullPointerException.class && detailMessage.get(next) == null) {
                detailMessage.set(next, next.getMessage());
            }
            next = next.getCause();
        }
    }

    private byte @Nullable [] serialize() {
        try {
            return call.serialize(thrown);
        } catch (Throwable e) { // The throwable cannot be serialized, so only its text is sent.
            return null;
        }
    }

    /**
     * Returns the name of the missing or invalid class that caused the failure, or null if the task failed for another
     * reason.
     */
    private @Nullable String missingClass() {
        if (isPlatformThrowable(thrown) && thrown instanceof NoClassDefFoundError) {
            Throwable cause = thrown.getCause();
            return isPlatformThrowable(cause) && cause instanceof ClassNotFoundException
                    ? String.valueOf(cause.getMessage())
                    : null;
        }
        if (taskStarted || !isPlatformThrowable(thrown) || thrown instanceof ExceptionInInitializerError) {
            return null;
        }
        if (thrown instanceof LinkageError) {
            String broken = call.loader().lastInvalidClass();
            return broken == null ? "(unknown)" : broken;
        }
        return thrown instanceof ClassNotFoundException ? String.valueOf(thrown.getMessage()) : null;
    }

    /**
     * Returns whether the throwable is of a platform class, so that reading its message runs none of the job's code.
     */
    private static boolean isPlatformThrowable(@Nullable Throwable throwable) {
        return throwable != null && throwable.getClass().getModule().isNamed();
    }

    /** Describes a throwable in one line, without running any of the job's code. */
    static String line(Throwable throwable) {
        return line(throwable.getClass().getName(), isPlatformThrowable(throwable) ? throwable.getMessage() : null);
    }

    private static String line(String className, @Nullable String message) {
        return truncate(message == null ? className : className + ": " + message, SandboxProcessSettings.MAX_MESSAGE);
    }

    private static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength);
    }

    /** A writer that accepts characters up to the maximum length of a stack trace. */
    private static final class BoundedWriter extends StringWriter {
        @Override
        public void write(String text, int offset, int length) {
            int remaining = SandboxProcessSettings.MAX_TRACE - getBuffer().length();
            super.write(text, offset, Math.min(length, Math.max(remaining, 0)));
            if (length > remaining) {
                throw new BoundedByteStream.OverflowException("");
            }
        }

        @Override
        public void write(char[] text, int offset, int length) {
            write(new String(text, offset, length), 0, length);
        }

        @Override
        public void write(int c) {
            write(String.valueOf((char) c), 0, 1);
        }
    }
}
