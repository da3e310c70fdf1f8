package org.gridspace.worker.peer;

import java.util.Locale;

/**
 * The limits that a machine's owner sets for uploads to other workers. They do not limit downloads. Immutable.
 *
 * @param upload the workers that may download from this worker
 * @param bytesPerSecond the limit for all uploads together, or 0 for no limit
 */
public record PeerSettings(Upload upload, long bytesPerSecond) {
    /** Uploads to the local network at any rate. */
    public static final PeerSettings DEFAULT = new PeerSettings(Upload.LAN, 0);

    /** The workers that may download from this worker. */
    public enum Upload {
        /** No worker. This worker opens no port. */
        NONE,
        /** Workers with a private address, or with an address in this machine's subnet. */
        LAN,
        /** Every worker. */
        ALL;

        /** Returns the name that is used in settings. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Validates the rate. */
    public PeerSettings {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException("the upload rate must not be negative: " + bytesPerSecond);
        }
    }
}
