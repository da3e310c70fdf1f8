package org.gridspace.admin.job;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.gridspace.admin.session.SpaceSessions;
import org.gridspace.admin.session.SpaceSessions.Presence;
import org.gridspace.job.JobNeeds;
import org.gridspace.vocabulary.Timeout;

/**
 * Describes the workers of a grid, and remembers those that have gone and have not been restarted. A tracker does not say
 * why a registration has ended, and lists a killed worker for half a minute, so the cause and the time come from the
 * worker's sessions. Times are in milliseconds. Thread-safe.
 */
public final class WorkerRoster {
    public static final long GONE_KEPT_MILLIS = 86_400_000;
    static final int MAX_GONE = 200;

    /** The longest time between two looks in which a healthy session cannot have expired. */
    private static final long MAX_GAP_MILLIS = 15_000;

    /** The time after which a tracker no longer lists a killed worker. */
    private static final long UNLISTED_MILLIS = 45_000;

    /** A registration outlasts a dead worker by half its lease, so only the worker itself can end it within this time. */
    private final long cancelledMillis = Timeout.REGISTRATION_LEASE.millis() * 2 / 5;

    private final Map<String, Known> known = new LinkedHashMap<>();

    /** A connected session, as the poll at the given space time has shown it. */
    private record Sighting(long spaceMillis, long untilMillis, long at) {}

    private static final class Known {
        final long firstSeenAt;

        /** Whether an earlier worker had the same process ID, as in a container, so that sessions count for both. */
        final boolean hasReusedId;

        final Map<UUID, Sighting> bySpace = new HashMap<>();
        GridWorker worker;
        boolean isRegistered;
        boolean isConnected;
        boolean isSilent;
        boolean isReplaced;
        boolean hasReplaced;
        long seenAt;
        long unlistedAt;

        /** The latest time at which the worker has certainly been running. An open connection does not prove that. */
        long aliveAt;

        Known(GridWorker worker, boolean hasReusedId, long now) {
            this.hasReusedId = hasReusedId;
            this.worker = worker;
            this.firstSeenAt = now;
            this.seenAt = now;
        }

        /** A session can also end because its space does, so only a broken connection outweighs a registration. */
        boolean isGone() {
            return !isRegistered || isSilent;
        }

        void list(boolean isListed, long now) {
            unlistedAt = isRegistered ? now : unlistedAt;
            isRegistered = isListed;
            aliveAt = isListed ? Math.max(aliveAt, now - UNLISTED_MILLIS) : aliveAt;
        }

        void observe(List<SpaceSessions> spaces, long now) {
            SpaceSessions.Process process = worker.process();
            bySpace.values().removeIf(sighting -> now - sighting.at > MAX_GAP_MILLIS);
            isConnected = false;
            boolean isCutOff = false;
            for (SpaceSessions space : spaces) {
                Presence presence = space.of(process);
                Sighting last = bySpace.remove(space.space());
                if (presence == Presence.CONNECTED) {
                    var next = new Sighting(space.nowMillis(), space.untilMillis(process), now);
                    bySpace.put(space.space(), last != null && last.spaceMillis == next.spaceMillis ? last : next);
                    isConnected = true;
                }
                boolean isAbsent = presence == Presence.ABSENT;
                if (presence == Presence.DISCONNECTED && (last != null || !hasReusedId)
                        || isAbsent && last != null && space.nowMillis() >= last.untilMillis) {
                    isCutOff = true;
                } else if (last != null && (isAbsent || space.untilMillis(process) > last.untilMillis)) {
                    aliveAt = Math.max(aliveAt, last.at); // it has closed or renewed the session since
                }
            }
            boolean hasSurvived = isRegistered && now - seenAt > UNLISTED_MILLIS;
            isSilent = !isConnected && (isCutOff || isSilent && !hasSurvived);
        }

        /** Returns whether this worker, which has the same machine name and owner, has taken the place of another. */
        boolean replaces(Known old) {
            boolean hasFollowed = firstSeenAt > old.aliveAt;
            if (worker.isLaterOfSameNode(old.worker)) {
                return hasFollowed || old.isGone();
            }
            return old.isGone()
                    && firstSeenAt > old.firstSeenAt
                    && !worker.isOfAnotherNode(old.worker)
                    && (hasFollowed || worker.address().equals(old.worker.address()));
        }
    }

    /**
     * Records which workers are registered and connected.
     *
     * @param sessions the current sessions of any number of spaces
     */
    public synchronized void update(List<GridWorker> registered, List<SpaceSessions> sessions, long now) {
        Set<String> keys = new HashSet<>();
        Set<String> earlier =
                known.values().stream().map(tracked -> tracked.worker.address()).collect(Collectors.toSet());
        for (GridWorker worker : registered) {
            String key = worker.id().isEmpty() ? worker.address() : worker.id();
            keys.add(key);
            known.computeIfAbsent(key, fresh -> new Known(worker, earlier.contains(worker.address()), now)).worker =
                    worker;
        }
        known.forEach((key, tracked) -> {
            tracked.list(keys.contains(key), now);
            if (tracked.isRegistered || !tracked.isSilent && now - tracked.seenAt <= MAX_GAP_MILLIS * 2) {
                tracked.observe(sessions, now);
            }
            tracked.seenAt = tracked.isGone() ? tracked.seenAt : now;
            tracked.isReplaced = false;
        });
        known.values().removeIf(tracked -> tracked.isGone() && now - tracked.seenAt > GONE_KEPT_MILLIS);
        known.values().removeAll(Set.copyOf(gone().stream().skip(MAX_GONE).toList()));
        known.values().stream()
                .collect(
                        Collectors.groupingBy(tracked -> List.of(tracked.worker.machine(), tracked.worker.ownerName())))
                .values()
                .forEach(WorkerRoster::findRestarts);
        known.values().removeIf(tracked -> tracked.isReplaced && !tracked.isRegistered);
    }

    /** Pairs workers with their successors. A machine may come back with another address, unless others have its name. */
    private static void findRestarts(List<Known> namesakes) {
        Set<Known> paired = new HashSet<>();
        for (Known old : namesakes) {
            if (old.isGone() || old.worker.isOfNode()) {
                namesakes.stream()
                        .filter(next -> next.replaces(old))
                        .filter(next -> next.worker.isLaterOfSameNode(old.worker)
                                || !next.hasReplaced && !paired.contains(next))
                        .filter(next ->
                                namesakes.size() == 2 || next.worker.host().equals(old.worker.host()))
                        .findFirst()
                        .ifPresent(next -> {
                            paired.add(next);
                            old.isReplaced = true;
                            next.hasReplaced |= !old.isRegistered;
                        });
            }
        }
    }

    private List<Known> gone() {
        return known.values().stream()
                .filter(tracked -> tracked.isGone() && !tracked.isReplaced)
                .sorted(Comparator.comparingLong((Known tracked) -> tracked.seenAt)
                        .reversed())
                .toList();
    }

    /**
     * Describes the present workers, ordered by machine, and then those that have gone, latest first.
     *
     * @param grid the spaces whose leases are known
     * @param isWhole whether these are all spaces of the grid
     */
    public synchronized List<WorkerSummary> summaries(List<SpaceJobs> grid, boolean isWhole, long now) {
        boolean hasAllLeases = isWhole && grid.stream().allMatch(SpaceJobs::hasAllLeases);
        List<WorkerSummary> all = new ArrayList<>();
        known.values().stream()
                .filter(tracked -> !tracked.isGone() && !tracked.isReplaced)
                .map(tracked -> present(tracked.worker, grid, hasAllLeases))
                .sorted(Comparator.comparing(WorkerSummary::machine).thenComparing(WorkerSummary::address))
                .forEach(all::add);
        gone().forEach(tracked -> all.add(gone(tracked, now)));
        return all;
    }

    private static WorkerSummary present(GridWorker worker, List<SpaceJobs> grid, boolean isWhole) {
        int seen = SpaceJobs.busySlots(worker, grid);
        boolean isKnown =
                seen == worker.slots() || isWhole && !worker.process().id().isEmpty();
        int busy = isKnown ? seen : -1;
        if (!worker.resting().isEmpty()) {
            String cause = worker.attributes().getOrDefault(JobNeeds.RESTING_CAUSE, "");
            return switch (cause) {
                case JobNeeds.BY_OWNER ->
                    worker.summary(WorkerSummary.PAUSED, cause, "Its owner has paused it.", busy, -1);
                case JobNeeds.NOT_FREE, JobNeeds.FAULT -> paused(worker, cause, busy);
                default -> paused(worker, WorkerSummary.UNKNOWN, busy);
            };
        }
        String fault = worker.jobFault("");
        String explanation = fault.isEmpty() ? "" : "It has given back the tasks of a job: " + fault + ".";
        String state = seen > 0 ? WorkerSummary.WORKING : isKnown ? WorkerSummary.IDLE : WorkerSummary.UNKNOWN;
        return worker.summary(state, "", explanation, busy, -1);
    }

    private static WorkerSummary paused(GridWorker worker, String cause, int busy) {
        return worker.summary(
                WorkerSummary.PAUSED, cause, "It takes no tasks because " + worker.resting() + ".", busy, -1);
    }

    private WorkerSummary gone(Known tracked, long now) {
        boolean hasLeft = !tracked.isConnected && Math.abs(tracked.unlistedAt - tracked.aliveAt) <= cancelledMillis;
        String cause = tracked.isSilent ? WorkerSummary.SILENT : hasLeft ? WorkerSummary.LEFT : WorkerSummary.UNKNOWN;
        String explanation = switch (cause) {
            case WorkerSummary.LEFT -> "It has shut down and left the grid.";
            case WorkerSummary.SILENT -> "It fell silent: it was killed, or its machine or network has failed.";
            default -> "It is no longer registered. The console has not seen whether it stopped or failed.";
        };
        return tracked.worker.summary(WorkerSummary.GONE, cause, explanation, 0, Math.max(0, now - tracked.seenAt));
    }
}
