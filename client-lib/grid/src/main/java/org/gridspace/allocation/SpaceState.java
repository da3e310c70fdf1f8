package org.gridspace.allocation;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.gridspace.common.Backoff;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;

/**
 * Tracks the wants of one space, the workers that are called to it, and the workers for which a call is futile because
 * they get no tasks there. Confined to the allocator's thread.
 */
final class SpaceState {
    /** The time for which tasks must have waited before a worker's report that it gets none counts. */
    private static final long PATIENCE_MILLIS = 4_000;

    /** The time that the first worker of a want gets to connect and take a task. */
    private static final long PROTECTED_MILLIS = 2_000;

    private static final Backoff RETRY_MILLIS = new Backoff(30_000, 600_000);

    private final UUID id;
    private final Set<WorkerState> called = new LinkedHashSet<>();
    private final Map<WorkerState, Long> futileUntilMillis = new HashMap<>();
    private final Map<WorkerState, Long> pauseMillis = new HashMap<>();
    private Map<WorkerNeeds, WantState> wants = new LinkedHashMap<>();
    private String address = "";
    private long renewedAtMillis;

    SpaceState(UUID id) {
        this.id = id;
    }

    UUID id() {
        return id;
    }

    Collection<WantState> wants() {
        return wants.values();
    }

    Set<WorkerState> called() {
        return called;
    }

    /** Applies the published demand. A new address or more work gives every worker another try. */
    void update(String at, SpaceDemand demand, Collection<WorkerState> workers, long nowMillis) {
        boolean isNews = !at.equals(address);
        address = at;
        Map<WorkerNeeds, WantState> next = new LinkedHashMap<>();
        for (SpaceDemand.Want want : demand.wants()) {
            WantState state = wants.get(want.needs());
            if (state == null) {
                state = new WantState(this, want.needs());
                workers.forEach(state::checkSuitable);
            }
            isNews |= state.update(want, nowMillis);
            next.put(want.needs(), state);
        }
        wants = next;
        if (isNews) {
            renewedAtMillis = nowMillis;
            futileUntilMillis.clear();
            pauseMillis.clear();
        }
    }

    /**
     * Withdraws the calls that are no longer needed, and counts the others. Begins each round of the allocator.
     *
     * @param mayKeepTrying tests whether a worker for which the call is futile may be one of the few that stay
     */
    void review(Predicate<WorkerState> mayKeepTrying, long nowMillis) {
        futileUntilMillis.values().removeIf(until -> until <= nowMillis);
        for (WantState want : wants()) {
            want.advance(nowMillis);
            want.resetCalled();
        }
        Set<WorkerState> unneeded = new LinkedHashSet<>();
        for (WorkerState worker : called) {
            if (getsNoTasks(worker, nowMillis)) {
                markFutile(worker, nowMillis);
            }
            if (isNeeded(worker)) {
                count(worker, nowMillis);
            } else {
                unneeded.add(worker);
            }
        }
        int kept = called.size() - unneeded.size();
        for (WorkerState worker : unneeded) {
            if (kept < WantState.FEW_WORKERS
                    && isFutileFor(worker)
                    && isSuitable(worker)
                    && mayKeepTrying.test(worker)) {
                kept++; // a few keep trying, and notice at once when the obstacle is gone
            } else {
                called.remove(worker);
                worker.remove(this);
            }
        }
    }

    private boolean getsNoTasks(WorkerState worker, long nowMillis) {
        if (!worker.status().idleSpaces().contains(id)) {
            return false;
        }
        long longAgo = nowMillis - PATIENCE_MILLIS;
        return renewedAtMillis <= longAgo
                && Objects.requireNonNull(worker.calls().get(this)).sinceMillis() <= longAgo
                && wants().stream().anyMatch(want -> want.isSuitable(worker) && want.hasWaitedSince(longAgo));
    }

    private void markFutile(WorkerState worker, long nowMillis) {
        long before = pauseMillis.getOrDefault(worker, 0L);
        long pause = isFutileFor(worker) ? before : RETRY_MILLIS.after(before);
        pauseMillis.put(worker, pause);
        futileUntilMillis.put(worker, nowMillis + pause);
    }

    boolean isFutileFor(WorkerState worker) {
        return !futileUntilMillis.isEmpty() && futileUntilMillis.containsKey(worker);
    }

    /** Records that a worker gets tasks from this space again. */
    void markUseful(WorkerState worker) {
        futileUntilMillis.remove(worker);
        pauseMillis.remove(worker);
    }

    private boolean isNeeded(WorkerState worker) {
        if (id.equals(worker.status().home())) {
            return false;
        }
        for (WantState want : wants()) {
            if (want.canUse(worker) && (want.isActive() || want.called() < want.minimum())) {
                return true;
            }
        }
        return false;
    }

    private boolean isSuitable(WorkerState worker) {
        return wants().stream().anyMatch(want -> want.isSuitable(worker));
    }

    /** Returns whether tasks for the worker are waiting, or were waiting a moment ago. */
    boolean isActiveFor(WorkerState worker) {
        for (WantState want : wants()) {
            if (want.isActive() && want.canUse(worker)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of called workers that suit the want but have no free slot. */
    int countBusy(WantState want) {
        return (int) called.stream()
                .filter(worker -> worker.status().isBusy() && want.canUse(worker))
                .count();
    }

    void call(WorkerState worker, long nowMillis) {
        boolean isFirst = wants().stream().anyMatch(want -> want.isUrgent(nowMillis) && want.canUse(worker));
        called.add(worker);
        worker.add(this, new WorkerState.Call(nowMillis, isFirst ? nowMillis + PROTECTED_MILLIS : nowMillis));
        count(worker, nowMillis);
    }

    private void count(WorkerState worker, long nowMillis) {
        for (WantState want : wants()) {
            if (want.canUse(worker)) {
                want.countCall(nowMillis);
            }
        }
    }

    void withdraw(WorkerState worker) {
        if (called.remove(worker)) {
            worker.remove(this);
            wants().stream().filter(want -> want.canUse(worker)).forEach(WantState::uncountCall);
        }
    }

    void withdrawAll() {
        List.copyOf(called).forEach(this::withdraw);
    }

    /** Removes all references to a worker that has left. */
    void forget(WorkerState worker) {
        withdraw(worker);
        markUseful(worker);
        wants().forEach(want -> want.forget(worker));
    }
}
