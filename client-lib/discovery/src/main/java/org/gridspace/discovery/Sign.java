package org.gridspace.discovery;

import java.time.Duration;

/** What was last seen of a tracker, or of all together: the more, the longer one waits for it. */
enum Sign {
    /** It has said that it doesn't let this process in, or isn't believed. */
    DENIED,
    /** Every address refuses connections. */
    REFUSED,
    /** Nothing was heard. */
    SILENT,
    /** Nobody has been asked so far. */
    NONE_YET,
    /** It listens, or has announced itself. */
    THERE;

    Duration patience(WaitLimit limit) {
        return switch (this) {
            case DENIED -> Duration.ZERO;
            case REFUSED -> limit.absent();
            case SILENT -> limit.silent();
            case NONE_YET, THERE -> limit.longest();
        };
    }
}
