package org.gridspace.sandbox.runtime.protocol;

/**
 * Signals that the JVM of the sandbox process crashed. The JVM always writes its crash report to standard output, so
 * the report appears where a frame is expected; this is not a deliberate protocol violation.
 */
public final class JvmCrashException extends BadFrameException {
    private static final long serialVersionUID = 1L;

    /**
     * Returns whether the four bytes read as a frame length are the start of a crash report: either a line with only
     * "#", or "[thread" if a second thread crashed at the same time and printed first.
     */
    static boolean isReportStart(int length) {
        int first = length >>> 16;
        return first == ('#' << 8 | '\n') || first == ('[' << 8 | 't');
    }

    JvmCrashException() {
        super("the JVM of the sandbox process crashed");
    }
}
