package org.gridspace.server.host;

import java.io.IOException;

/**
 * Thrown when a host has stopped because it can no longer store its data. All operations that the host acknowledged are
 * on its disk or on the other hosts of its spaces. The host resumes when it is restarted.
 */
public final class HostFailedException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final String NO_SPACE = "No space left on device";

    private final String reason;
    private final boolean hasMadeRoom;

    HostFailedException(Exception cause, boolean hasMadeRoom) {
        super(
                reasonOf(cause)
                        + ". The host has stopped; fix the problem and restart it. No acknowledged data is lost",
                cause);
        this.reason = reasonOf(cause);
        this.hasMadeRoom = hasMadeRoom;
    }

    /** Java cannot measure inodes, so a host refuses writes in time only when the bytes of its disk run out. */
    private static String reasonOf(Exception cause) {
        return String.valueOf(cause.getMessage())
                .replace(NO_SPACE, NO_SPACE + " (the disk is full, or has no free inodes, which `df -i` shows)");
    }

    /** Returns the description of the failure, without the advice. */
    public String reason() {
        return reason;
    }

    /** Returns whether the host has deleted its ballast file after an I/O error, so that it is worth starting again. */
    public boolean hasMadeRoom() {
        return hasMadeRoom;
    }
}
