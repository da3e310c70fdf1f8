package org.gridspace.discovery;

import java.io.IOException;
import org.gridspace.keys.StandingLine;
import org.jspecify.annotations.Nullable;

/** One address that a tracker is expected at. Guarded by its {@link TrackerSearch}. */
final class Candidate {
    final TrackerAddress address;
    boolean given;

    /** Whether a member has told of it. */
    boolean isTold;

    /** Whether it's known to be of this grid, as it has said so itself or was used before. */
    boolean isVouchedFor;

    long heardNanos;
    long silentSinceNanos;
    boolean silent;
    boolean warned;
    UnicastDiscovery.@Nullable Found answer;
    Sign sign = Sign.NONE_YET;

    /** What was last wrong with its keys or ours. */
    volatile @Nullable IOException refusal;

    /** Of the protocol; the other one is tried when this isn't understood. */
    int version = UnicastDiscovery.VERSION_2;

    /** Grows while the tracker is silent and no other one answers: it may only be slow. */
    int readMillis = UnicastDiscovery.READ_MILLIS;

    /** With keys, spares the handshakes of most questions; confined to who asks, but for being closed. */
    volatile @Nullable StandingLine line;

    /** When the whole question was last answered, and when a line last wasn't; confined to who asks. */
    long answeredNanos;

    long linelessNanos = System.nanoTime() - TrackerQuestion.WHOLE_NANOS;

    Candidate(TrackerAddress address, boolean given) {
        this.address = address;
        this.given = given;
    }

    /** Closes its line. */
    void hangUp() {
        StandingLine open = line;
        line = null;
        if (open != null) {
            open.close();
        }
    }

    /** Whether it's used only because a member has told of it. */
    boolean isLearned() {
        return isTold && !given;
    }
}
