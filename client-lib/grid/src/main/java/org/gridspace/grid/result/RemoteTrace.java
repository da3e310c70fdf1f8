package org.gridspace.grid.result;

import org.gridspace.common.StackTraces;
import org.gridspace.common.Texts;

/**
 * Stands in for a task's exception that could not be sent back as an object. It is used as the cause of the failure and
 * prints the stack trace of the original exception.
 */
final class RemoteTrace extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int MAX_LENGTH = 32_768;

    /**
     * Creates the placeholder.
     *
     * @param stackTrace the untrusted text from the worker; it is truncated and control characters are replaced
     */
    RemoteTrace(String stackTrace) {
        super(Texts.cleanedLines(stackTrace.replace("\r\n", "\n"), MAX_LENGTH), null, false, false);
    }

    /** Returns an exception that others have influenced, or a stand-in if printing it could control a terminal. */
    static Throwable unlessHarmless(Throwable thrown) {
        String trace = StackTraces.ifUnsafe(thrown);
        return trace == null ? thrown : new RemoteTrace(trace);
    }

    @Override
    public String toString() {
        return String.valueOf(getMessage()).stripTrailing();
    }
}
