package org.gridspace.common;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out whether an exception that others have influenced is safe to print on a terminal. Stateless. */
public final class StackTraces {
    /** Many exceptions can share one array of frames, so a small value can have a huge stack trace. */
    private static final int MAX_LENGTH = 4 << 20;

    /** Control characters other than line ends and tabs, and the characters that change the direction of text. */
    private static final Pattern TERMINAL_CONTROL =
            Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\r\\n\\t]]|\\r(?!\\n)");

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 32;

    private StackTraces() {}

    /** Returns null if an exception is safe to print, and otherwise as much of its stack trace as there is, uncleaned. */
    @SuppressWarnings("checkstyle:IllegalCatch") // it may override its methods, or be malformed
    public static @Nullable String ifUnsafe(Throwable thrown) {
        var trace = new StringWriter() {
            @Override
            public void write(String text, int from, int length) {
                super.write(text, from, Math.min(length, MAX_LENGTH));
                if (getBuffer().length() >= MAX_LENGTH) {
                    throw new IllegalStateException("the stack trace is too long");
                }
            }
        };
        try {
            thrown.printStackTrace(new PrintWriter(trace));
            return TERMINAL_CONTROL.matcher(trace.getBuffer()).find() ? trace.toString() : null;
        } catch (RuntimeException | StackOverflowError e) {
            return trace.toString();
        }
    }

    /**
     * Describes an exception in one line: its text, that of its root cause if the first does not contain it, and the first frame of the
     * root cause that is outside the JDK.
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // a program's exception may override its methods
    public static String summary(Throwable thrown) {
        try {
            Throwable root = thrown;
            for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
                root = root.getCause();
            }
            String text = String.valueOf(thrown.toString());
            text = text.contains(root.toString()) ? text : text + ", caused by " + root;
            for (StackTraceElement frame : root.getStackTrace()) {
                if (frame.getFileName() != null && !frame.getClassName().matches("(javax?|jdk|sun)\\..*")) {
                    return text + ", at " + frame.getFileName() + ":" + frame.getLineNumber();
                }
            }
            return text;
        } catch (RuntimeException | StackOverflowError e) {
            return thrown.getClass().getName();
        }
    }
}
