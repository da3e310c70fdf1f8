package org.gridspace.allocation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Calls workers to the spaces that have demand. Each round has three steps:
 *
 * <ol>
 *   <li>Calls that are no longer needed are withdrawn ({@link SpaceWants#review}).
 *   <li>Each want gets as many workers as it should have ({@link WantState#missing}), as long as they have room for
 *       another call.
 *   <li>If that is not enough, the {@link ShareBalancer} moves workers between spaces.
 * </ol>
 *
 * <p>Not thread-safe.
 *
 * @param <K> the type of the keys that identify workers
 */
public final class WorkerAllocator<K> {
    /** The result of {@link #allocate} if no further round is needed until something changes. */
    public static final long NEVER = Long.MAX_VALUE;

    private final Map<K, WorkerState> workers = new LinkedHashMap<>();
    private final Map<UUID, SpaceWants> spaces = new LinkedHashMap<>();
    private final Random random;
    private final ShareBalancer balancer;
    private int otherWorkers;

    /** A worker's position in the order in which workers are called to a space. */
    private record Candidate(WorkerState worker, int calls, long affinity) {
        static final Comparator<Candidate> ORDER = Comparator.comparing(Candidate::isBusy)
                .thenComparingInt(Candidate::calls)
                .thenComparingLong(Candidate::affinity);

        boolean isBusy() {
            return worker.status().isBusy();
        }
    }

    /** Creates an allocator without workers and spaces. */
    public WorkerAllocator(long seed) {
        random = new Random(seed);
        balancer = new ShareBalancer(random, this::mayCall, spaces::get);
    }

    /**
     * Sets the estimated number of workers that decide for themselves, for an allocator that knows only one worker.
     * That worker then waits for its turn among them, so that a small demand does not attract everybody.
     */
    public void assumeOtherWorkers(int count) {
        otherWorkers = count;
    }

    /**
     * Adds a worker.
     *
     * @param member the member that runs the worker, or null in a grid without credentials
     * @param listener receives the IDs of all spaces to which the worker is called, after each round that changes them
     */
    public void addWorker(K key, @Nullable Member member, WorkerStatus status, Consumer<Set<UUID>> listener) {
        var worker = new WorkerState(member, status, listener);
        workers.put(key, worker);
        checkSuitable(worker);
    }

    /** Replaces the status of a worker. An unknown worker is ignored. */
    public void updateWorker(K key, WorkerStatus status) {
        WorkerState worker = workers.get(key);
        if (worker == null) {
            return;
        }
        WorkerStatus before = worker.status();
        worker.update(status);
        if (!before.attributes().equals(status.attributes())) {
            checkSuitable(worker);
        }
    }

    private void checkSuitable(WorkerState worker) {
        spaces.values().forEach(space -> space.wants().forEach(want -> want.checkSuitable(worker)));
    }

    /** Removes a worker. An unknown worker is ignored. */
    public void removeWorker(K key) {
        WorkerState worker = workers.remove(key);
        if (worker != null) {
            spaces.values().forEach(space -> space.forget(worker));
        }
    }

    /** Adds a space, or replaces its address and demand. */
    public void putSpace(UUID id, String address, SpaceDemand demand, long nowMillis) {
        if (demand.isIdle()) {
            removeSpace(id);
        } else {
            spaces.computeIfAbsent(id, same -> new SpaceWants(id, nowMillis))
                    .update(address, demand, workers.values(), nowMillis);
        }
    }

    /** Removes a space. An unknown space is ignored. */
    public void removeSpace(UUID id) {
        SpaceWants space = spaces.remove(id);
        if (space != null) {
            space.withdrawAll();
        }
    }

    /**
     * Runs one round, and calls the listeners of the workers whose calls have changed.
     *
     * @return the milliseconds until the next round is due if nothing changes, or {@link #NEVER}
     */
    public long allocate(long nowMillis) {
        List<WantState> wants = new ArrayList<>();
        for (SpaceWants space : spaces.values()) {
            space.review(this::mayKeepTrying, nowMillis);
            space.wants().stream().filter(WantState::hasSuitableWorkers).forEach(wants::add);
        }
        Collections.shuffle(wants, random);
        wants.sort(Comparator.comparing((WantState want) -> !want.isWaiting()).thenComparingInt(WantState::called));
        wants.forEach(want -> fill(want, nowMillis));
        wants.forEach(want -> keepTrying(want, nowMillis));
        balancer.balance(workers.values(), wants, nowMillis);
        workers.values().forEach(WorkerState::report);
        return wants.stream()
                .mapToLong(want -> Math.max(1, want.dueInMillis(nowMillis)))
                .min()
                .orElse(NEVER);
    }

    /** Returns whether the want needs one more worker, and this one is of use. The worker may lack room. */
    private boolean mayCall(WorkerState worker, WantState want) {
        if (!want.space().acceptsCall() || !want.canUse(worker) || worker.serves(want.space())) {
            return false;
        }
        return want.missing() > (want.isForCredits() ? 0 : othersAhead(worker, want.space()));
    }

    /** Returns how many of the workers that decide for themselves should go to a space before this one. */
    private int othersAhead(WorkerState worker, SpaceWants space) {
        return otherWorkers == 0 ? 0 : Math.floorMod(worker.affinity(space), otherWorkers + 1);
    }

    /** A worker that decides for itself cannot know whether a quorum has enough owners without it. */
    private boolean mayKeepTrying(WorkerState worker, WantState want) {
        return want.neededOwners() > 1 || othersAhead(worker, want.space()) < WantState.FEW_WORKERS;
    }

    private void fill(WantState want, long nowMillis) {
        if (want.missing() <= 0) {
            return;
        }
        SpaceWants space = want.space();
        for (WorkerState worker : inOrder(
                want,
                each -> mayCall(each, want) && (each.hasRoom() || want.isWaiting() && each.spareCall() != null))) {
            if (want.missing() <= 0 || !space.acceptsCall()) {
                break;
            } else if (!worker.hasRoom()) {
                Objects.requireNonNull(worker.spareCall()).withdraw(worker);
            }
            space.call(worker, nowMillis);
        }
    }

    /** Calls a few workers even if all have failed to get a task, but only those that have nothing better to do. */
    private void keepTrying(WantState want, long nowMillis) {
        if (!want.hasFutileWorkers()) {
            return;
        }
        Predicate<WorkerState> isWanted = worker -> want.isFutileFor(worker)
                && want.lacks(worker)
                && worker.hasRoom()
                && !worker.serves(want.space())
                && mayKeepTrying(worker, want);
        for (WorkerState worker : inOrder(want, isWanted)) {
            if (want.lacks(worker)) {
                want.space().call(worker, nowMillis);
            }
        }
    }

    /**
     * Returns the matching workers, those with free slots first. Their owners take turns, because a quorum needs several
     * owners, and so that an owner cannot absorb the calls by announcing many workers.
     */
    private List<WorkerState> inOrder(WantState want, Predicate<WorkerState> filter) {
        SpaceWants space = want.space();
        List<Candidate> candidates = workers.values().stream()
                .filter(filter)
                .map(worker -> new Candidate(worker, worker.calls().size(), worker.affinity(space)))
                .sorted(Candidate.ORDER)
                .toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        Map<String, Integer> turnsByOwner = new HashMap<>();
        space.called().forEach(worker -> turnsByOwner.merge(worker.owner(), 1, Integer::sum));
        Map<Candidate, Integer> turns = new HashMap<>();
        candidates.forEach(each -> turns.put(each, turnsByOwner.merge(each.worker.owner(), 1, Integer::sum)));
        boolean needsEveryOwner = want.neededOwners() > 1;
        return candidates.stream()
                .sorted(Comparator.comparing((Candidate each) -> each.isBusy() && !needsEveryOwner)
                        .thenComparingInt(each -> turns.getOrDefault(each, 0)))
                .map(Candidate::worker)
                .toList();
    }
}
