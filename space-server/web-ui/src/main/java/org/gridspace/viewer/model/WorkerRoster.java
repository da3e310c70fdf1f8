package org.gridspace.viewer.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.job.JobNeeds;
import org.gridspace.viewer.model.SpaceSessions.Presence;

/**
 * Describes the workers of a grid, and remembers those that have gone. A tracker does not say why a registration has
 * ended, and lists a killed worker for half a minute, so the cause and the time come from the worker's sessions. Times
 * are in milliseconds. Thread-safe.
 */
final class WorkerRoster {
    static final long GONE_KEPT_MILLIS = 86_400_000;
    static final int MAX_GONE = 200;

    /** The longest time between two looks in which a healthy session cannot have expired. */
    private static final long MAX_GAP_MILLIS = 15_000;

    /** The time after which a tracker no longer lists a killed worker. */
    private static final long UNLISTED_MILLIS = 45_000;

    private final Map<String, Known> known = new LinkedHashMap<>();

    private static final class Known {
        GridWorker worker;
        boolean isRegistered;
        long seenAt;

        /** When the worker was last seen connected, and when its session would have expired; 0 if never. */
        long connectedAt;

        long sessionUntil;

        /** The way in which its sessions have ended: as in {@link WorkerSummary#cause}, or empty if they have not. */
        String end = "";

        Known(GridWorker worker, long now) {
            this.worker = worker;
            this.seenAt = now;
        }

        /** A worker that is still registered has only left its spaces, or has not needed to reconnect to them. */
        boolean hasOutlivedItsSessions(long now) {
            return end.equals(WorkerSummary.SILENT)
                    ? now - seenAt > UNLISTED_MILLIS
                    : now - connectedAt > MAX_GAP_MILLIS;
        }

        /** A session can also end because its space does, so only a broken connection outweighs a registration. */
        boolean isGone() {
            return !isRegistered || end.equals(WorkerSummary.SILENT);
        }
    }

    /**
     * Records which workers are registered and connected.
     *
     * @param sessions the current sessions of any number of spaces
     */
    synchronized void update(List<GridWorker> registered, List<SpaceSessions> sessions, long now) {
        Set<String> keys = new HashSet<>();
        for (GridWorker worker : registered) {
            String key = worker.id().isEmpty() ? worker.address() : worker.id();
            keys.add(key);
            known.computeIfAbsent(key, fresh -> new Known(worker, now)).worker = worker;
        }
        known.forEach((key, its) -> {
            its.isRegistered = keys.contains(key);
            if (its.isRegistered || its.end.isEmpty() && now - its.seenAt <= MAX_GAP_MILLIS * 2) {
                observe(its, sessions, now);
            }
            its.seenAt = its.isGone() ? its.seenAt : now;
        });
        known.values().removeIf(its -> its.isGone() && now - its.seenAt > GONE_KEPT_MILLIS);
        known.values().removeAll(gone().stream().skip(MAX_GONE).toList());
    }

    private static void observe(Known its, List<SpaceSessions> sessions, long now) {
        SpaceSessions.Process process = its.worker.process();
        List<Presence> seen = sessions.stream().map(space -> space.of(process)).toList();
        if (seen.contains(Presence.CONNECTED)) {
            long left = sessions.stream()
                    .mapToLong(space -> space.leftMillis(process))
                    .max()
                    .orElse(0);
            its.end = "";
            its.connectedAt = now;
            its.sessionUntil = now + left;
        } else if (seen.contains(Presence.DISCONNECTED)) {
            its.end = WorkerSummary.SILENT;
        } else if (its.isRegistered && its.hasOutlivedItsSessions(now)) {
            its.end = "";
        } else if (its.end.isEmpty() && seen.contains(Presence.ABSENT) && now - its.connectedAt <= MAX_GAP_MILLIS) {
            its.end = now < its.sessionUntil ? WorkerSummary.LEFT : WorkerSummary.SILENT;
        }
    }

    private List<Known> gone() {
        return known.values().stream()
                .filter(Known::isGone)
                .sorted(Comparator.comparingLong((Known its) -> its.seenAt).reversed())
                .toList();
    }

    /**
     * Describes the present workers, ordered by machine, and then those that have gone, latest first.
     *
     * @param grid the spaces whose leases are known
     * @param isWhole whether these are all spaces of the grid
     */
    synchronized List<WorkerSummary> summaries(List<SpaceJobs> grid, boolean isWhole, long now) {
        boolean hasAllLeases = isWhole && grid.stream().allMatch(SpaceJobs::hasAllLeases);
        List<WorkerSummary> all = new ArrayList<>();
        known.values().stream()
                .filter(its -> !its.isGone())
                .map(its -> present(its.worker, grid, hasAllLeases))
                .sorted(Comparator.comparing(WorkerSummary::machine).thenComparing(WorkerSummary::address))
                .forEach(all::add);
        gone().forEach(its -> all.add(gone(its, now)));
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
        String says = fault.isEmpty() ? "" : "It has given back the tasks of a job: " + fault + ".";
        return worker.summary(seen > 0 ? WorkerSummary.WORKING : WorkerSummary.IDLE, "", says, busy, -1);
    }

    private static WorkerSummary paused(GridWorker worker, String cause, int busy) {
        return worker.summary(
                WorkerSummary.PAUSED, cause, "It takes no tasks because " + worker.resting() + ".", busy, -1);
    }

    private static WorkerSummary gone(Known its, long now) {
        String says = switch (its.end) {
            case WorkerSummary.LEFT -> "It has shut down and left the grid.";
            case WorkerSummary.SILENT -> "It fell silent: it was killed, or its machine or network has failed.";
            default -> "It is no longer registered.";
        };
        String cause = its.end.isEmpty() ? WorkerSummary.UNKNOWN : its.end;
        return its.worker.summary(WorkerSummary.GONE, cause, says, 0, Math.max(0, now - its.seenAt));
    }
}
