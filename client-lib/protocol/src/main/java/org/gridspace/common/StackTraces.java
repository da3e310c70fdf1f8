package org.gridspace.common;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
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
    /** The limit on the causes and suppressed exceptions of an exception that is safe to print. */
    private static final int MAX_NESTED = 10_000;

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
            if (hasTooManyNested(thrown)) {
                return summary(thrown);
            }
            thrown.printStackTrace(new PrintWriter(trace));
            return TERMINAL_CONTROL.matcher(trace.getBuffer()).find() ? trace.toString() : null;
        } catch (RuntimeException | StackOverflowError e) {
            return trace.toString();
        }
    }

    /** Counts without recursion. While they are printed, causes that are created on demand get ever deeper stack traces. */
    private static boolean hasTooManyNested(Throwable thrown) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> open = new ArrayDeque<>(List.of(thrown));
        while (!open.isEmpty()) {
            for (Throwable each = open.remove(); each != null && seen.add(each); each = each.getCause()) {
                Collections.addAll(open, each.getSuppressed());
                if (seen.size() + open.size() > MAX_NESTED) {
                    return true;
                }
            }
        }
        return false;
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
