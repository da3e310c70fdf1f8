package org.gridspace.common;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Examines exceptions that others may have influenced, whose causes can be circular or endless. Stateless. */
public final class StackTraces {
    /** Many exceptions can share one array of frames, so a small value can have a huge stack trace. */
    private static final int MAX_LENGTH = 4 << 20;

    /** Control characters other than line ends and tabs, and the characters that change the direction of text. */
    private static final Pattern TERMINAL_CONTROL =
            Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\r\\n\\t]]|\\r(?!\\n)");

    private static final int MAX_CAUSES = 32;
    /**
     * The limit on the causes of an exception that is safe to print, including the causes of its suppressed exceptions. Printing is
     * recursive, so causes that are created on demand get ever deeper stack traces, and become ever slower.
     */
    private static final int MAX_PRINTED_CAUSES = 1_000;

    private StackTraces() {}

    /** Returns an exception and its causes, from the outermost inward. A very long chain is cut off. */
    public static List<Throwable> causes(@Nullable Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable each = thrown; each != null && chain.size() <= MAX_CAUSES; each = each.getCause()) {
            chain.add(each);
        }
        return chain;
    }

    /** Returns null if an exception is safe to print, and otherwise as much of its stack trace as there is, uncleaned. */
    @SuppressWarnings("checkstyle:IllegalCatch") // it may override its methods, or be malformed
    public static @Nullable String ifUnsafe(Throwable thrown) {
        var trace = new BoundedTrace();
        try {
            thrown.printStackTrace(new PrintWriter(trace));
            return TERMINAL_CONTROL.matcher(trace.getBuffer()).find() ? trace.toString() : null;
        } catch (RuntimeException | StackOverflowError e) {
            return trace.causes > MAX_PRINTED_CAUSES ? summary(thrown) : trace.toString();
        }
    }

    /** Collects a stack trace, of which each line is one write. Throws an exception to end a trace that exceeds a limit. */
    private static final class BoundedTrace extends StringWriter {
        private int causes;

        @Override
        public void write(String text, int from, int length) {
            super.write(text, from, Math.min(length, MAX_LENGTH));
            causes += text.stripLeading().startsWith("Caused by: ") ? 1 : 0;
            if (getBuffer().length() >= MAX_LENGTH || causes > MAX_PRINTED_CAUSES) {
                throw new IllegalStateException("the stack trace is too long");
            }
        }
    }

    /**
     * Describes an exception in one line: its text, that of its root cause if the first does not contain it, and the first frame of the
     * root cause that is outside the JDK.
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // a program's exception may override its methods
    public static String summary(Throwable thrown) {
        try {
            List<Throwable> chain = causes(thrown);
            Throwable root = chain.get(chain.size() - 1);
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
