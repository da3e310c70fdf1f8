package org.gridspace.allocation;

import java.util.HashSet;
import java.util.Set;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.discovery.WorkerNeeds;

/**
 * Tracks one {@link Want} of a space, and decides how many workers are called for it. Confined to the allocator's
 * thread.
 */
final class WantState {
    /** The number of workers that a job gets however small it is, so that one dead or busy worker costs no time. */
    static final int FEW_WORKERS = 3;

    /** The time after which the number of workers doubles if tasks are still waiting. */
    static final long STEP_MILLIS = 1_000;

    /** The time for which calls outlast the waiting tasks, so that a job in rounds does not lose them in each round. */
    private static final long GRACE_MILLIS = 3_000;

    /** The time after which credits, or a quorum that lacks owners, may displace another want again. */
    private static final long URGENT_AGAIN_MILLIS = 30_000;

    /** The number of owners beyond its quorum that a master needs if results disagree. */
    private static final int SPARE_OWNERS = 2;

    /** The time for which tasks must have waited before a worker's report that it gets none counts. */
    private static final long PATIENCE_MILLIS = 4_000;

    /** The longest pause for a worker that a quorum may need. A master waits 20 s for a further owner. */
    private static final long QUORUM_RETRY_MILLIS = 10_000;

    private static final int MAX_WORKERS = 1 << 20;

    private final SpaceWants space;
    private final WorkerNeeds needs;
    private final Set<WorkerState> suitable = new HashSet<>();
    private final FutileCalls futile = new FutileCalls();
    private final Set<WorkerState> present = new HashSet<>();
    private final Set<String> presentOwners = new HashSet<>();
    private int called;
    private int quota;
    private int slots;
    private boolean isWaiting;
    private boolean isActive;
    private long changedAtMillis;
    private long renewedAtMillis;
    private long steppedAtMillis;
    private long urgentAtMillis = Long.MAX_VALUE;

    WantState(SpaceWants space, WorkerNeeds needs) {
        this.space = space;
        this.needs = needs;
    }

    SpaceWants space() {
        return space;
    }

    WorkerNeeds needs() {
        return needs;
    }

    boolean isForCredits() {
        return needs.purpose() == WorkerNeeds.Purpose.CREDITS;
    }

    /** Applies the published numbers. A new address or new tasks give every worker another try. */
    void update(Want want, boolean hasMoved, long nowMillis) {
        boolean waits = want.waiting() > 0 || isForCredits();
        if (hasMoved || waits != isWaiting || want.slots() > slots) {
            renewedAtMillis = nowMillis;
            futile.clear();
        }
        slots = want.slots();
        if (waits != isWaiting) {
            isWaiting = waits;
            isActive = true;
            changedAtMillis = nowMillis;
            steppedAtMillis = nowMillis;
            if (waits) {
                urgentAtMillis = nowMillis;
                quota = Math.max(quota, minimum() + space.countBusy(this));
            }
        }
        if (waits) {
            quota = Math.max(quota, FEW_WORKERS + want.slots() / 2);
        }
    }

    /**
     * Begins a round, in which the calls are counted again. Raises the number of workers while tasks keep waiting, and
     * lowers it when none has waited for a while.
     */
    void advance(long nowMillis) {
        called = 0;
        present.clear();
        presentOwners.clear();
        futile.expire(nowMillis);
        if (isWaiting && nowMillis - steppedAtMillis >= STEP_MILLIS) {
            steppedAtMillis = nowMillis;
            quota = Math.min(MAX_WORKERS, 2 * quota);
        } else if (!isWaiting && nowMillis - changedAtMillis >= GRACE_MILLIS) {
            isActive = false;
            quota = 0;
        }
    }

    /** Returns the milliseconds until {@link #advance} has something to do, or {@link Long#MAX_VALUE}. */
    long dueInMillis(long nowMillis) {
        if (!isActive) {
            return Long.MAX_VALUE;
        }
        return (isWaiting ? steppedAtMillis + STEP_MILLIS : changedAtMillis + GRACE_MILLIS) - nowMillis;
    }

    /** Returns the number of workers that the want gets even if no task is waiting. */
    int minimum() {
        return isForCredits() ? 1 : Math.max(FEW_WORKERS, neededOwners());
    }

    /** Returns the number of different owners whose workers should be called. */
    int neededOwners() {
        return needs.quorum() > 1 ? needs.quorum() + SPARE_OWNERS : 1;
    }

    /** Returns the number of further workers that should be called, which may be negative. */
    int missing() {
        return (isWaiting && !isForCredits() ? quota : minimum()) - called;
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /** Evaluates the report of a worker that has been called since the given time. */
    void observe(WorkerState worker, long sinceMillis, long nowMillis) {
        if (!isWaiting || !suitable.contains(worker)) {
            return;
        }
        if (worker.status().idleSpaces().contains(space.id())) {
            if (nowMillis - Math.max(sinceMillis, renewedAtMillis) >= PATIENCE_MILLIS) {
                futile.add(worker, nowMillis);
            }
        } else if (nowMillis - sinceMillis >= 2 * PATIENCE_MILLIS) {
            futile.onTasks(worker, nowMillis);
        }
    }

    /**
     * Returns whether the worker would be one of the few that the want has at all times. They notice at once when there
     * is a task for them, and for a quorum they belong to enough owners.
     */
    boolean lacks(WorkerState worker) {
        boolean addsAnOwner =
                neededOwners() > 1 && presentOwners.size() < neededOwners() && !presentOwners.contains(worker.owner());
        return suitable.contains(worker) && (present.size() < minimum() || addsAnOwner);
    }

    boolean isFutileFor(WorkerState worker) {
        return futile.contains(worker);
    }

    boolean hasFutileWorkers() {
        return !futile.isEmpty();
    }

    /** Returns whether tasks are waiting, or were waiting a moment ago. */
    boolean isActive() {
        return isActive;
    }

    /** Returns whether the want competes for the workers' time. */
    boolean competes() {
        return isWaiting && !isForCredits();
    }

    /** Returns whether the want may displace another one, because it has not had its first workers since it began to wait. */
    boolean isUrgent(long nowMillis) {
        return isWaiting && nowMillis >= urgentAtMillis;
    }

    /** Records that the want has its first workers. */
    void markServed(long nowMillis) {
        urgentAtMillis = isForCredits() || neededOwners() > 1 ? nowMillis + URGENT_AGAIN_MILLIS : Long.MAX_VALUE;
    }

    void checkSuitable(WorkerState worker) {
        if (worker.meets(needs)) {
            suitable.add(worker);
        } else {
            suitable.remove(worker);
        }
    }

    void forget(WorkerState worker) {
        suitable.remove(worker);
        futile.remove(worker);
    }

    boolean hasSuitableWorkers() {
        return !suitable.isEmpty();
    }

    /** Returns whether the worker is suitable, and has not recently failed to get a task from the space. */
    boolean canUse(WorkerState worker) {
        return suitable.contains(worker) && !futile.contains(worker);
    }

    /** Returns the number of called workers that the want {@linkplain #canUse can use}. */
    int called() {
        return called;
    }

    void countCall(WorkerState worker, long nowMillis) {
        if (suitable.contains(worker)) {
            present.add(worker);
            if (neededOwners() > 1 && presentOwners.add(worker.owner())) {
                futile.retryBy(worker, nowMillis + QUORUM_RETRY_MILLIS); // in case another space displaces the call
            }
        }
        if (canUse(worker)) {
            called++;
            if (neededOwners() == 1) {
                markServed(nowMillis);
            }
        }
    }

    void uncountCall(WorkerState worker) {
        present.remove(worker);
        called -= canUse(worker) ? 1 : 0;
    }
}
