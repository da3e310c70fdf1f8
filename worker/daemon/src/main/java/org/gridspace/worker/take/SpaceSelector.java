package org.gridspace.worker.take;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Decides in which spaces a worker asks for tasks, and when it leaves a space. The worker serves the spaces that want it.
 * It stays with other spaces for a while after their last task, as long as it has not reached its number of calls.
 *
 * <p>Uses no clock or I/O; times are milliseconds of any monotonic clock. Not thread-safe.
 */
final class SpaceSelector {
    /** The time for which a worker stays after its last task. Its sandbox processes last as long. */
    static final long LINGER_MILLIS = 30_000;

    /** The time between the last request for a task, or the last work, and the end of the session. */
    static final long DRAIN_MILLIS = 2_000;

    /** The time without a task after which the worker reports that a call is of no use. */
    static final long IDLE_MILLIS = 4_000;

    private final int maxCalls;
    private final Map<UUID, Stay> stays = new HashMap<>();
    private boolean isInformed = true;

    /** The ways to treat a space. */
    enum Action {
        /** Connect if necessary, and ask for tasks. */
        SERVE,
        /** Ask for tasks, but do not reconnect. */
        LINGER,
        /** Finish the leased tasks, and ask for no more. */
        DRAIN,
        /** Close the session. */
        LEAVE
    }

    /** The states of the worker in one space since the previous review, in rising order of involvement. */
    enum Activity {
        DISCONNECTED,
        /** One of the first attempts to connect is in progress, which takes a while if the host is busy. */
        CONNECTING,
        /** The space has no task for this worker. */
        IDLE,
        /** The space may have a task, but the worker has no free slot. */
        POSTPONED,
        /** The worker has held a task, or has something left to write. */
        WORKING,
        /** The worker holds residents, or a task that waits for other tasks, which it may have to run itself. */
        BLOCKED
    }

    private static final class Stay {
        final UUID id;
        Activity activity = Activity.DISCONNECTED;
        boolean isWanted;
        boolean isPermanent;
        boolean hasWorked;
        long workedAtMillis;
        long usefulAtMillis;
        long askedAtMillis;

        Stay(UUID id) {
            this.id = id;
        }
    }

    SpaceSelector(int maxCalls) {
        this.maxCalls = maxCalls;
    }

    /** Sets the spaces that want the worker. */
    void want(WantedSpaces wanted, long nowMillis) {
        isInformed = wanted.isInformed();
        Set<UUID> ids = new HashSet<>();
        for (WantedSpaces.Space space : wanted.spaces()) {
            ids.add(space.id());
            Stay stay = stays.computeIfAbsent(space.id(), Stay::new);
            stay.usefulAtMillis = stay.isWanted ? stay.usefulAtMillis : nowMillis;
            stay.askedAtMillis = nowMillis;
            stay.isPermanent = space.isPermanent();
        }
        stays.forEach((id, stay) -> stay.isWanted = ids.contains(id));
    }

    /** Records what the worker has done in a space since the previous review. */
    void observe(UUID space, Activity activity, long nowMillis) {
        Stay stay = stays.get(space);
        if (stay == null) {
            return;
        }
        stay.activity = activity;
        if (activity == Activity.CONNECTING || activity.compareTo(Activity.POSTPONED) >= 0) {
            stay.usefulAtMillis = nowMillis;
        }
        if (activity.compareTo(Activity.WORKING) >= 0) {
            stay.hasWorked = true;
            stay.workedAtMillis = nowMillis;
        }
    }

    /** Returns the action for each space, and forgets the spaces to leave. */
    Map<UUID, Action> review(long nowMillis) {
        long calls = stays.values().stream()
                .filter(stay -> stay.isWanted && !stay.isPermanent)
                .count();
        List<Stay> lingering = stays.values().stream()
                .filter(stay -> !stay.isWanted && !stay.isPermanent && mayLinger(stay, nowMillis))
                .sorted(Comparator.comparing((Stay stay) -> stay.hasWorked)
                        .thenComparingLong(stay -> stay.workedAtMillis)
                        .thenComparingLong(stay -> stay.askedAtMillis)
                        .thenComparing(stay -> stay.id)
                        .reversed())
                .limit(Math.max(0, maxCalls - calls))
                .toList();
        Map<UUID, Action> actions = new HashMap<>();
        stays.forEach((id, stay) -> actions.put(id, act(stay, lingering.contains(stay), nowMillis)));
        stays.keySet().removeIf(id -> actions.get(id) == Action.LEAVE);
        return actions;
    }

    private boolean mayLinger(Stay stay, long nowMillis) {
        boolean hasWorkedLately = stay.hasWorked && nowMillis - stay.workedAtMillis < LINGER_MILLIS;
        return !isInformed || stay.activity != Activity.DISCONNECTED && hasWorkedLately;
    }

    /** A worker that would not be called back reconnects without a call. */
    private Action act(Stay stay, boolean lingers, long nowMillis) {
        boolean reconnects = stay.isWanted || !isInformed && (lingers || stay.isPermanent);
        if (!reconnects && stay.activity == Activity.DISCONNECTED) {
            return Action.LEAVE;
        } else if (reconnects || stay.isPermanent || lingers || stay.activity == Activity.BLOCKED) {
            stay.askedAtMillis = nowMillis;
            return reconnects ? Action.SERVE : Action.LINGER;
        }
        long lastMillis = stay.hasWorked ? Math.max(stay.askedAtMillis, stay.workedAtMillis) : stay.askedAtMillis;
        return nowMillis - lastMillis < DRAIN_MILLIS ? Action.DRAIN : Action.LEAVE;
    }

    /** Returns the spaces to which the worker has been called, but which have had no task for it for a while. */
    Set<UUID> idleSpaces(long nowMillis) {
        Set<UUID> idle = new HashSet<>();
        stays.forEach((id, stay) -> {
            if (stay.isWanted && !stay.isPermanent && nowMillis - stay.usefulAtMillis >= IDLE_MILLIS) {
                idle.add(id);
            }
        });
        return idle;
    }
}
