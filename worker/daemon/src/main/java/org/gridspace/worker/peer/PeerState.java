package org.gridspace.worker.peer;

import java.util.BitSet;

/** Holds the claims and the speed of one peer of a download. Guarded by the {@link ChunkScheduler}. */
final class PeerState {
    /** Equal for the peers that count as one, which are those of the same lender. */
    final String group;

    /** The chunks that the peer has announced. */
    final BitSet claimed = new BitSet();

    /** The chunks that the peer has been asked for. */
    final BitSet requested = new BitSet();

    final RateMeter rate = new RateMeter();

    /** Whether the peer counts as slow until it has shown otherwise, because an earlier peer of its member failed. */
    final boolean isSuspect;

    boolean isSlow;
    boolean hasDelivered;

    /** Whether this worker is waiting for a reply from the peer. */
    boolean isAwaited;

    long lastDataNanos;

    /** The last time at which the peer had a chunk that this worker lacked. */
    long lastUsefulNanos;

    PeerState(String group, boolean isSuspect, long nowNanos) {
        this.group = group;
        this.isSuspect = isSuspect;
        this.isSlow = isSuspect;
        this.lastDataNanos = nowNanos;
        this.lastUsefulNanos = nowNanos;
    }

    /** Returns whether the other sources leave to this peer the chunks that it has. */
    boolean isReliable() {
        return !isSlow;
    }
}
