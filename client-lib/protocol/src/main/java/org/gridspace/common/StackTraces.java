package org.gridspace.common;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Examines exceptions that others may have influenced, whose causes can be circular or endless. Stateless. */
public final class StackTraces {
    /** Many exceptions can share one array of frames, so a small value can have a huge stack trace. */
    private static final int MAX_LENGTH = 4 << 20;

    /** Control characters other than line ends and tabs, and the characters that change the direction of text. */
    private static final Pattern TERMINAL_CONTROL =
            Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\r\\n\\t]]|\\r(?!\\n)");

    /** The classes of the JDK, and those that stand between a consumer and a listener of a Spring application. */
    private static final Pattern PLATFORM = Pattern.compile(
            "(javax?|jdk|sun|io\\.micrometer\\.observation)\\.|org\\.gridspace\\.spring\\.ListenerMethod|.*\\$\\$SpringCGLIB");

    /** The length at which a summary's text is cut, so that its frames fit into the reason for a failed attempt. */
    private static final int MAX_SUMMARY = 1_004;

    private static final int MAX_FRAMES = 4;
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
    public static String summary(Throwable thrown) {
        return summary(thrown, null);
    }

    /**
     * Like {@link #summary(Throwable)}, but adds the next frames of the code that the given class has called. That code shares
     * the first two parts of its package name with the called method, so libraries are left out.
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // a program's exception may override its methods
    public static String summary(Throwable thrown, @Nullable Class<?> caller) {
        try {
            List<Throwable> chain = causes(thrown);
            Throwable root = chain.get(chain.size() - 1);
            String text = String.valueOf(thrown.toString());
            String place = placeOf(root, caller);
            int room = place.isEmpty() ? Integer.MAX_VALUE : Math.max(MAX_SUMMARY / 2, MAX_SUMMARY - place.length());
            String cause = ", caused by " + Texts.shortened(root.toString(), room / 2);
            text = chain.size() == 1 || Texts.shortened(text, room).contains(root.toString())
                    ? Texts.shortened(text, room)
                    : Texts.shortened(text, room - cause.length()) + cause;
            return text + place;
        } catch (RuntimeException | StackOverflowError e) {
            return thrown.getClass().getName();
        }
    }

    private static String placeOf(Throwable root, @Nullable Class<?> caller) {
        List<StackTraceElement> frames = Stream.of(root.getStackTrace())
                .filter(frame -> frame.getFileName() != null
                        && frame.getLineNumber() != -1 // as in the frame that names a machine
                        && !PLATFORM.matcher(frame.getClassName()).lookingAt())
                .toList();
        int called = 0;
        while (caller != null
                && called + 1 < frames.size()
                && !frames.get(called + 1).getClassName().startsWith(caller.getName())) {
            called++;
        }
        while (called > 0 && frames.get(called).getClassName().startsWith("org.springframework.")) {
            called--; // the interceptors of a proxy
        }
        var place = new StringBuilder();
        for (int i = 0, shown = 0; i <= called && i < frames.size() && shown < MAX_FRAMES; i++) {
            StackTraceElement frame = frames.get(i);
            if (i == 0 || originOf(frame).equals(originOf(frames.get(called)))) {
                place.append(shown++ == 0 ? ", at " : ", from ");
                place.append(frame.getFileName()).append(':').append(frame.getLineNumber());
            }
        }
        return place.toString();
    }

    private static List<String> originOf(StackTraceElement frame) {
        List<String> parts = List.of(frame.getClassName().split("\\.", -1));
        return parts.subList(0, Math.min(2, parts.size() - 1));
    }
}
