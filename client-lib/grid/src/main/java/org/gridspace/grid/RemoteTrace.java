package org.gridspace.grid;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;
import org.gridspace.failure.DeathCertificate;

/**
 * Stands in for a task's exception that could not be sent back as an object. It is used as the cause of the failure and
 * prints the stack trace of the original exception.
 */
final class RemoteTrace extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int MAX_LENGTH = 32_768;

    /** Many exceptions can share one array of frames, so a small result can have a huge stack trace. */
    private static final int MAX_CHECKED_LENGTH = 4 << 20;

    /** Control characters other than line ends and tabs, and the characters that change the direction of text. */
    private static final Pattern TERMINAL_CONTROL =
            Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\r\\n\\t]]|\\r(?!\\n)");

    /**
     * Creates the placeholder.
     *
     * @param stackTrace the untrusted text from the worker; it is truncated and control characters are replaced
     */
    RemoteTrace(String stackTrace) {
        super(DeathCertificate.cleanedLines(stackTrace.replace("\r\n", "\n"), MAX_LENGTH), null, false, false);
    }

    /** Returns an exception that others have influenced, or a stand-in if printing it could control a terminal. */
    @SuppressWarnings("checkstyle:IllegalCatch") // it may override its methods, or be malformed
    static Throwable unlessHarmless(Throwable thrown) {
        var trace = new StringWriter() {
            @Override
            public void write(String text, int from, int length) {
                super.write(text, from, Math.min(length, MAX_CHECKED_LENGTH));
                if (getBuffer().length() >= MAX_CHECKED_LENGTH) {
                    throw new IllegalStateException("the stack trace is too long");
                }
            }
        };
        try {
            thrown.printStackTrace(new PrintWriter(trace));
            return TERMINAL_CONTROL.matcher(trace.getBuffer()).find() ? new RemoteTrace(trace.toString()) : thrown;
        } catch (RuntimeException | StackOverflowError e) {
            return new RemoteTrace(trace.toString());
        }
    }

    @Override
    public String toString() {
        return String.valueOf(getMessage()).stripTrailing();
    }
}
