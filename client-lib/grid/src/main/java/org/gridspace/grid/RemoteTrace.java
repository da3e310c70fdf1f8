package org.gridspace.grid;

import org.gridspace.failure.DeathCertificate;

/**
 * Stands as the cause of a failure for an exception that couldn't be brought back as an object: prints as that one's own
 * stack trace.
 */
final class RemoteTrace extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int MOST = 32_768;

    /** @param stackTrace a stranger's words: cut, and cleared of control characters */
    RemoteTrace(String stackTrace) {
        super(DeathCertificate.cleanedLines(stackTrace.replace("\r\n", "\n"), MOST), null, false, false);
    }

    @Override
    public String toString() {
        return String.valueOf(getMessage()).stripTrailing();
    }
}
