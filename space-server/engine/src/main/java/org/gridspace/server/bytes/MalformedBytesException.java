package org.gridspace.server.bytes;

import java.io.IOException;

/** Stored bytes aren't what they should be: damaged, cut off, or of another version. Nothing has come of reading them. */
public final class MalformedBytesException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long offset;

    /** Says what is wrong, without quoting content, and where: so many bytes after the beginning of what was read. */
    public MalformedBytesException(String reason, long offset) {
        super(reason + " (at byte " + offset + ")");
        this.offset = offset;
    }

    /** Where, in bytes after the beginning of what was read. */
    public long offset() {
        return offset;
    }
}
