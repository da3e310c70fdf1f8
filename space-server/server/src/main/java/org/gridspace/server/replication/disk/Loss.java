package org.gridspace.server.replication.disk;

import java.nio.file.Path;

/**
 * What a space's log lacks.
 *
 * @param place the file or directory where that shows
 * @param offset where in the file; -1 if it shows by itself
 * @param what what is the matter there
 * @param from the first entry that is missing
 * @param to the last one that is known to be
 */
public record Loss(Path place, int offset, String what, long from, long to) {
    /** In words, without a full stop. */
    public String text() {
        return (from == to
                        ? "entry " + from + " of the log is missing"
                        : "entries " + from + " to " + to + " of the log are missing")
                + ": " + place + (offset < 0 ? "" : " at offset " + offset) + ", " + what;
    }
}
