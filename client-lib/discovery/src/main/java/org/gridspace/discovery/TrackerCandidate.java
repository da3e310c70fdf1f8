package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Identity;
import org.jspecify.annotations.Nullable;

/** Holds the state of one address at which a tracker is expected. Guarded by the owning {@link TrackerDiscovery}. */
final class TrackerCandidate {
    private static final Logger LOG = System.getLogger(TrackerDiscovery.class.getName());
    private static final long WARN_NANOS = TimeUnit.SECONDS.toNanos(6);

    final TrackerAddress address;
    boolean given;

    /** Whether another member has reported this address. */
    boolean isReportedByMember;

    /** Whether the tracker is known to belong to this grid, because it is registered here or was used before. */
    boolean isVouchedFor;

    /** Whether a running member has named this address, and not only the cache or a tracker's list. */
    boolean isUsedByMember;

    long lastReportedNanos;
    UnicastDiscovery.@Nullable DiscoveredTracker answer;
    TrackerStatus status = TrackerStatus.NONE_YET;

    /** The last authentication failure, caused by the tracker's credentials or by those of this process. */
    @Nullable
    IOException refusal;

    /** The next check of this address. */
    @Nullable
    Future<?> nextCheck;

    boolean isBeingChecked;
    boolean hasAnswered;

    /** Whether the last check has failed, although the tracker {@linkplain #isExpected is expected}. */
    boolean isLost;

    private long silentSinceNanos;
    private boolean silent;
    private boolean warned;
    private boolean warnedOfUser;
    private @Nullable TrackerProbe probe;
    private Runnable user = () -> {};

    TrackerCandidate(TrackerAddress address, boolean given) {
        this.address = address;
        this.given = given;
    }

    boolean hasProbe() {
        return probe != null;
    }

    /** Returns the probe of this address, and acquires it at the first call. */
    TrackerProbe probe(Object scope, Identity identity, Runnable onChange) {
        if (probe == null) {
            user = onChange;
            probe = TrackerProbe.acquire(scope, identity, address, onChange);
        }
        return probe;
    }

    /** Releases the probe, which closes the connection unless another discovery uses it. */
    void releaseProbe() {
        if (probe != null) {
            probe.release(user);
            probe = null;
        }
    }

    /** Returns whether this address is used only because another member has reported it. */
    boolean isLearned() {
        return isReportedByMember && !given;
    }

    /** Returns whether the tracker should answer. Another member's address for it counts only while no tracker does. */
    boolean isExpected(boolean isAlone) {
        return given || hasAnswered || isAlone && isUsedByMember;
    }

    /** Returns whether the address is specified, reported, or answers for one of the groups. Null means all groups. */
    boolean isWanted(@Nullable Set<String> groups) {
        return given
                || isReportedByMember
                || answer != null
                        && (groups == null || Arrays.stream(answer.groups()).anyMatch(groups::contains));
    }

    /** Returns whether the same tracker answers here as in the given response. */
    boolean leadsTo(UnicastDiscovery.DiscoveredTracker tracker) {
        return answer != null
                && answer.registrar().getServiceID().equals(tracker.registrar().getServiceID());
    }

    /** Logs one warning per outage of a tracker, after a grace period in which it may still be starting. */
    void report(String problem) {
        if (answer != null) {
            if (warned) {
                LOG.log(Level.INFO, "The tracker at {0} is now reachable", address);
            }
            silent = false;
            warned = false;
            return;
        }
        long now = System.nanoTime();
        if (!silent) {
            silent = true;
            silentSinceNanos = now;
        } else if (!warned && now - silentSinceNanos > WARN_NANOS) {
            warned = true;
            LOG.log(
                    Level.WARNING,
                    "No tracker answers at {0}; still trying ({1}); see `gridspace doctor`",
                    address,
                    problem);
        }
    }

    /** Says once that this tracker is ignored because it belongs to another Unix user. */
    void reportAnotherUser() {
        if (!warnedOfUser) {
            warnedOfUser = true;
            LOG.log(
                    Level.WARNING,
                    "Ignoring the tracker at {0}, which belongs to another user of this machine. If that grid admits you, and its users may read your tasks, give its address: --tracker {0} or jini://{0}",
                    address);
        }
    }
}
