package org.gridspace.allocation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;

/** Tracks the wants of one space, and the workers that are called to it. Confined to the allocator's thread. */
final class SpaceWants {
    /** The time that the first worker of a want gets to connect and take a task. */
    private static final long PROTECTED_MILLIS = 2_000;

    /** The rate of new calls. More would queue up for the host's TLS handshakes until each of them times out. */
    private static final double CALLS_PER_MILLI = 0.08;

    private static final double MAX_CALLS_AT_ONCE = 128;

    private final UUID id;
    private final Set<WorkerState> called = new LinkedHashSet<>();
    private Map<WorkerNeeds, WantState> wants = new LinkedHashMap<>();
    private String address = "";
    private double allowedCalls = MAX_CALLS_AT_ONCE;
    private long reviewedAtMillis;

    SpaceWants(UUID id, long nowMillis) {
        this.reviewedAtMillis = nowMillis;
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

    /** Applies the published demand. */
    void update(String at, SpaceDemand demand, Collection<WorkerState> workers, long nowMillis) {
        boolean hasMoved = !at.equals(address);
        address = at;
        Map<WorkerNeeds, WantState> next = new LinkedHashMap<>();
        for (SpaceDemand.Want want : demand.wants()) {
            WantState state = wants.get(want.needs());
            if (state == null) {
                state = new WantState(this, want.needs());
                workers.forEach(state::checkSuitable);
            }
            state.update(want, hasMoved, nowMillis);
            next.put(want.needs(), state);
        }
        wants = next;
    }

    /**
     * Withdraws the calls that are no longer needed, and counts the others. Begins each round of the allocator.
     *
     * @param mayKeepTrying tests whether a worker for which the call is futile may be one of the few that stay
     */
    void review(BiPredicate<WorkerState, WantState> mayKeepTrying, long nowMillis) {
        allowedCalls = Math.min(MAX_CALLS_AT_ONCE, allowedCalls + (nowMillis - reviewedAtMillis) * CALLS_PER_MILLI);
        reviewedAtMillis = nowMillis;
        wants().forEach(want -> want.advance(nowMillis));
        for (WorkerState worker : called) {
            long sinceMillis = Objects.requireNonNull(worker.calls().get(this)).sinceMillis();
            wants().forEach(want -> want.observe(worker, sinceMillis, nowMillis));
        }
        List<WorkerState> unneeded = new ArrayList<>(called);
        unneeded.removeIf(worker ->
                keepIf(worker, want -> want.canUse(worker) && (want.isActive() || want.lacks(worker)), nowMillis));
        unneeded.removeIf(
                worker -> keepIf(worker, want -> want.lacks(worker) && mayKeepTrying.test(worker, want), nowMillis));
        for (WorkerState worker : unneeded) {
            called.remove(worker);
            worker.remove(this);
        }
    }

    private boolean keepIf(WorkerState worker, Predicate<WantState> isNeeded, long nowMillis) {
        boolean keeps = !id.equals(worker.status().home()) && wants().stream().anyMatch(isNeeded);
        if (keeps) {
            wants().forEach(want -> want.countCall(worker, nowMillis));
        }
        return keeps;
    }

    /** Returns whether the rate of new calls allows another one. */
    boolean acceptsCall() {
        return allowedCalls >= 1;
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
        allowedCalls--;
        wants().forEach(want -> want.countCall(worker, nowMillis));
    }

    void withdraw(WorkerState worker) {
        if (called.remove(worker)) {
            worker.remove(this);
            wants().forEach(want -> want.uncountCall(worker));
        }
    }

    void withdrawAll() {
        List.copyOf(called).forEach(this::withdraw);
    }

    /** Removes all references to a worker that has left. */
    void forget(WorkerState worker) {
        withdraw(worker);
        wants().forEach(want -> want.forget(worker));
    }
}
