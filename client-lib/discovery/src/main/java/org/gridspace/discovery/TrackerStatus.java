package org.gridspace.discovery;

import java.time.Duration;

/**
 * The last observed status of a tracker, or the best status of all trackers. The constants are ordered from worst to
 * best, and callers wait longer for a tracker with a better status.
 */
enum TrackerStatus {
    /** The tracker has rejected this process, or this process does not trust the tracker. */
    DENIED,
    /** Every address refuses connections. */
    REFUSED,
    /** There was no response. */
    SILENT,
    /** No request has been sent yet. */
    NONE_YET,
    /** The tracker accepts connections or has announced itself. */
    THERE;

    TrackerStatus better(TrackerStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }

    Duration timeout(WaitLimit limit) {
        return switch (this) {
            case DENIED -> Duration.ZERO;
            case REFUSED -> limit.absent();
            case SILENT -> limit.silent();
            case NONE_YET, THERE -> limit.longest();
        };
    }
}
