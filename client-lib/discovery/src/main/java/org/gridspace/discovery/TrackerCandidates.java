package org.gridspace.discovery;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceRegistrar;

/**
 * The addresses at which trackers are expected, in the order in which they became known. Limits how many addresses
 * other processes can add. The methods that add addresses pass each new one to {@code onNew}. Guarded by the lock of
 * its owner.
 */
final class TrackerCandidates {
    /** Limits the effect of a flood of multicast announcements. */
    private static final int MAX_CANDIDATES = 256;

    private static final int MAX_LEARNED = 16;

    private final Map<TrackerAddress, TrackerCandidate> candidates = new LinkedHashMap<>();

    TrackerCandidate add(TrackerAddress address, boolean isGiven) {
        var candidate = new TrackerCandidate(address, isGiven);
        candidates.put(address, candidate);
        return candidate;
    }

    void remove(TrackerCandidate candidate) {
        candidates.remove(candidate.address);
    }

    boolean contains(TrackerCandidate candidate) {
        return candidates.get(candidate.address) == candidate;
    }

    List<TrackerCandidate> all() {
        return List.copyOf(candidates.values());
    }

    /** Marks exactly these addresses as specified by the user. */
    void setGiven(List<TrackerAddress> trackers, Consumer<TrackerCandidate> onNew) {
        candidates.values().forEach(candidate -> candidate.given = false);
        for (TrackerAddress address : trackers) {
            TrackerCandidate known = candidates.get(address);
            if (known == null) {
                known = add(address, true);
                onNew.accept(known);
            }
            known.given = true;
        }
    }

    /** Records addresses that other members have reported. */
    void learn(Collection<TrackerAddress> trackers, boolean isVouchedFor, Consumer<TrackerCandidate> onNew) {
        for (TrackerAddress address : trackers) {
            TrackerCandidate known = candidates.get(address);
            if (known == null && where(TrackerCandidate::isLearned).count() < MAX_LEARNED) {
                known = add(address, false);
                known.isReportedByMember = true;
                onNew.accept(known);
            }
            if (known != null && known.isReportedByMember) {
                known.isVouchedFor |= isVouchedFor;
                known.isUsedByMember |= !isVouchedFor;
                known.lastReportedNanos = System.nanoTime();
            }
        }
    }

    /** Records an address that multicast has found. */
    void noteAnnouncement(TrackerAddress address, Consumer<TrackerCandidate> onNew) {
        TrackerCandidate known = candidates.get(address);
        if (known == null) {
            if (candidates.size() >= MAX_CANDIDATES) {
                return;
            }
            known = add(address, false);
            known.status = TrackerStatus.THERE;
            onNew.accept(known);
        }
        known.lastReportedNanos = System.nanoTime();
    }

    /** Forgets the answers of a tracker, at all its addresses. */
    void discard(ServiceRegistrar registrar) {
        for (TrackerCandidate candidate : candidates.values()) {
            if (candidate.answer != null
                    && candidate.answer.registrar().getServiceID().equals(registrar.getServiceID())) {
                candidate.answer = null;
            }
        }
    }

    /** Returns whether a tracker that the user has not specified also answers at another address. */
    boolean isSecondAddress(TrackerCandidate candidate, UnicastDiscovery.DiscoveredTracker answer) {
        return !candidate.given
                && candidates.values().stream().anyMatch(other -> other != candidate && other.leadsTo(answer));
    }

    Stream<UnicastDiscovery.DiscoveredTracker> answers() {
        return candidates.values().stream().flatMap(candidate -> Stream.ofNullable(candidate.answer));
    }

    Map<TrackerAddress, ServiceRegistrar> answering() {
        Map<TrackerAddress, ServiceRegistrar> all = new LinkedHashMap<>();
        candidates.forEach((address, candidate) ->
                Optional.ofNullable(candidate.answer).ifPresent(answer -> all.put(address, answer.registrar())));
        return all;
    }

    List<TrackerAddress> learned() {
        return where(candidate -> candidate.isLearned() && candidate.answer != null)
                .map(candidate -> candidate.address)
                .toList();
    }

    /** Returns whether the first check of a specified tracker has not ended yet. */
    boolean hasUnchecked() {
        return where(candidate -> candidate.given && !candidate.hasAnswered && !candidate.isLost)
                .findAny()
                .isPresent();
    }

    List<TrackerAddress> lost() {
        return where(candidate -> candidate.isLost)
                .map(candidate -> candidate.address)
                .toList();
    }

    Optional<IOException> refusal() {
        return where(candidate -> !candidate.isLearned())
                .flatMap(candidate -> Stream.ofNullable(candidate.refusal))
                .findFirst();
    }

    /** Returns the statuses of the addresses that were specified or found by multicast. */
    Stream<TrackerStatus> ownStatuses() {
        return where(candidate -> !candidate.isLearned()).map(candidate -> candidate.status);
    }

    TrackerStatus bestStatus() {
        return candidates.values().stream()
                .map(candidate -> candidate.status)
                .reduce(TrackerStatus.REFUSED, TrackerStatus::better);
    }

    private Stream<TrackerCandidate> where(Predicate<TrackerCandidate> condition) {
        return candidates.values().stream().filter(condition);
    }
}
