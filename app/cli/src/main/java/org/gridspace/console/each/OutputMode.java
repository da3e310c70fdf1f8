package org.gridspace.console.each;

/** Determines what the program learns about a command before it has ended. */
public enum OutputMode {
    /** Nothing. */
    GROUPED,
    /** That it has started. */
    START,
    /** Its start, and each complete line. */
    LINES,
    /** Its start, and all output. */
    BYTES;

    boolean isLive() {
        return this == LINES || this == BYTES;
    }
}
