package org.gridspace.discovery;

import java.io.IOException;
import org.gridspace.keys.TrackerConnection;
import org.jspecify.annotations.Nullable;

/** Holds the state of one address at which a tracker is expected. Guarded by the owning {@link TrackerDiscovery}. */
final class TrackerCandidate {
    final TrackerAddress address;
    boolean given;

    /** Whether another member has reported this address. */
    boolean isReportedByMember;

    /** Whether the tracker is known to belong to this grid, because it is registered here or was used before. */
    boolean isVouchedFor;

    long lastReportedNanos;
    long silentSinceNanos;
    boolean silent;
    boolean warned;
    UnicastDiscovery.@Nullable DiscoveredTracker answer;
    TrackerStatus status = TrackerStatus.NONE_YET;

    /** The last authentication failure, caused by the tracker's credentials or by those of this process. */
    volatile @Nullable IOException refusal;

    /**
     * The discovery protocol version to use. The other version is tried if the tracker does not understand this one.
     */
    int version = UnicastDiscovery.VERSION_2;

    /** The read timeout. It grows while no tracker answers, because this tracker may only be slow. */
    int readMillis = UnicastDiscovery.READ_MILLIS;

    /**
     * A persistent connection that saves most TLS handshakes in a secured grid. Confined to the probing thread, except
     * for closing.
     */
    volatile @Nullable TrackerConnection line;

    /**
     * The time of the last full discovery request; the next field is the time at which a new persistent connection last
     * failed. Both are confined to the probing thread.
     */
    long answeredNanos;

    long connectionFailedNanos = System.nanoTime() - TrackerProbe.FULL_DISCOVERY_NANOS;

    TrackerCandidate(TrackerAddress address, boolean given) {
        this.address = address;
        this.given = given;
    }

    /** Closes the persistent connection, if there is one. */
    void closeConnection() {
        TrackerConnection open = line;
        line = null;
        if (open != null) {
            open.close();
        }
    }

    /** Returns whether this address is used only because another member has reported it. */
    boolean isLearned() {
        return isReportedByMember && !given;
    }
}
