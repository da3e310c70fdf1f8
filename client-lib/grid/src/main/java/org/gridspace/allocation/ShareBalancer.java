package org.gridspace.allocation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.gridspace.job.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Moves workers between spaces when they cannot serve all spaces that want them, so that each owner gets its share.
 *
 * <p>Workers are balanced in separate {@linkplain BalancedGroup groups}, so that claims do not divert other workers. Workers
 * with the same weights form a group, and so do the workers of a member that claims many slots. Confined to the
 * allocator's thread.
 */
final class ShareBalancer {
    /** The most slots that the workers of one member may add to a group with other members. */
    private static final int MAX_POOLED_SLOTS = 32;

    /** Limits the time that one member can cost. Its further workers are balanced as if they had no weights. */
    private static final int MAX_GROUPS_PER_MEMBER = 4;

    private static final int SAMPLED_WORKERS = 8;
    private static final long MIN_PAUSE_MILLIS = 250;
    private static final int MAX_MOVES_PER_ROUND = 2_000;

    /** Exceeds the rounding errors of the accounts. */
    private static final double MIN_GAIN = 1e-6;

    private final Random random;
    private final BiPredicate<WorkerState, WantState> mayCall;
    private final Function<UUID, @Nullable SpaceWants> spaces;
    private Map<GroupKey, BalancedGroup> groups = Map.of();
    private long balancedAtMillis;

    private record GroupKey(String member, Map<String, Integer> weights) {}

    private record Claim(BalancedGroup group, WantState want) {
        double deficit() {
            return group.deficit(want);
        }
    }

    private record Move(Claim claim, WorkerState worker, SpaceWants from, double gain) {
        void apply(long nowMillis) {
            claim.group.move(worker, from, claim.want.space(), nowMillis);
        }
    }

    /**
     * @param mayCall tests whether a want needs a worker that is not called to its space
     * @param spaces finds a space with demand by its ID
     */
    ShareBalancer(
            Random random, BiPredicate<WorkerState, WantState> mayCall, Function<UUID, @Nullable SpaceWants> spaces) {
        this.random = random;
        this.mayCall = mayCall;
        this.spaces = spaces;
    }

    /** Moves workers. All workers that had room for a call must have been called already. */
    void balance(Collection<WorkerState> workers, List<WantState> wants, long nowMillis) {
        List<WantState> lacking = wants.stream()
                .filter(want -> want.isWaiting() && want.missing() > 0)
                .filter(want -> workers.stream().anyMatch(worker -> mayCall.test(worker, want)))
                .toList();
        if (lacking.isEmpty()) {
            groups = Map.of();
            return;
        } else if (!groups.isEmpty()
                && nowMillis - balancedAtMillis < MIN_PAUSE_MILLIS
                && lacking.stream().noneMatch(want -> want.isUrgent(nowMillis))) {
            return;
        }
        regroup(workers, wants.stream().filter(WantState::competes).toList(), nowMillis);
        lacking.forEach(want -> serveIfUrgent(want, nowMillis));
        List<Claim> claims = new ArrayList<>();
        groups.values().forEach(group -> lacking.forEach(want -> claims.add(new Claim(group, want))));
        for (int moves = 0; !claims.isEmpty() && moves < MAX_MOVES_PER_ROUND; moves += claims.size()) {
            claims.removeIf(claim -> claim.deficit() <= 0);
            claims.sort(Comparator.comparingDouble(Claim::deficit).reversed());
            claims.removeIf(claim -> !improve(claim, nowMillis));
        }
    }

    private void regroup(Collection<WorkerState> workers, List<WantState> competing, long nowMillis) {
        Map<String, Integer> slotsByMember = new HashMap<>();
        workers.forEach(worker -> slotsByMember.merge(worker.memberName(), worker.slots(), Integer::sum));
        List<Owner> owners = competing.stream()
                .map(want -> new Owner(want.needs().owner(), want.needs().ownerName()))
                .distinct()
                .toList();
        Map<Map<String, Integer>, Map<String, Integer>> resolved = new HashMap<>();
        Map<String, Set<GroupKey>> keysByMember = new HashMap<>();
        Map<GroupKey, List<WorkerState>> members = new LinkedHashMap<>();
        for (WorkerState worker : workers) {
            int slots = slotsByMember.getOrDefault(worker.memberName(), 0);
            var key = new GroupKey(
                    slots > MAX_POOLED_SLOTS && slots > worker.slots() ? worker.memberName() : "",
                    resolved.computeIfAbsent(worker.status().weights(), weights -> byOwnerKey(weights, owners)));
            Set<GroupKey> own = keysByMember.computeIfAbsent(worker.memberName(), any -> new HashSet<>());
            if (worker.memberName().isEmpty() || own.size() < MAX_GROUPS_PER_MEMBER || own.contains(key)) {
                own.add(key);
            } else {
                key = new GroupKey(worker.memberName(), Map.of());
            }
            members.computeIfAbsent(key, any -> new ArrayList<>()).add(worker);
        }
        Map<GroupKey, BalancedGroup> next = new LinkedHashMap<>();
        members.forEach((key, groupWorkers) -> {
            BalancedGroup group = groups.getOrDefault(key, new BalancedGroup(key.weights, spaces));
            group.update(groupWorkers, competing, nowMillis - balancedAtMillis);
            next.put(key, group);
        });
        groups = next;
        balancedAtMillis = nowMillis;
    }

    /** Returns the weights that concern the given owners. */
    private static Map<String, Integer> byOwnerKey(Map<String, Integer> weights, List<Owner> owners) {
        Map<String, Integer> byKey = new HashMap<>();
        weights.forEach((word, weight) -> owners.stream()
                .filter(owner -> owner.key().equals(word) || owner.isCalled(word))
                .forEach(owner -> byKey.merge(owner.key(), weight, Math::max)));
        return byKey;
    }

    /** Gives a want that has just begun to wait the workers without which it cannot start, whatever its share is. */
    private void serveIfUrgent(WantState want, long nowMillis) {
        if (!want.isUrgent(nowMillis)) {
            return;
        }
        Set<String> owners = new HashSet<>();
        want.space().called().stream().filter(want::canUse).forEach(worker -> owners.add(worker.owner()));
        int before = owners.size();
        while (owners.size() < want.neededOwners()) {
            Move best = null;
            for (BalancedGroup group : groups.values()) {
                best = bestMove(new Claim(group, want), owners, best, nowMillis);
            }
            if (best == null) {
                break;
            }
            best.apply(nowMillis);
            owners.add(best.worker.owner());
        }
        if (owners.size() > before) {
            want.markServed(nowMillis);
        }
    }

    private boolean improve(Claim claim, long nowMillis) {
        Move best = claim.want.missing() > 0 ? bestMove(claim, Set.of(), null, nowMillis) : null;
        if (best == null || best.gain < MIN_GAIN) {
            return false;
        }
        best.apply(nowMillis);
        return true;
    }

    /** Returns the best move of a sample of the group's workers to the want's space, unless the given one is better. */
    private @Nullable Move bestMove(Claim claim, Set<String> excludedOwners, @Nullable Move known, long nowMillis) {
        List<WorkerState> workers = claim.group.workers();
        Move best = known;
        int first = random.nextInt(workers.size());
        int sampled = 0;
        for (int i = 0; i < workers.size() && sampled < SAMPLED_WORKERS; i++) {
            WorkerState worker = workers.get((first + i) % workers.size());
            if (!mayCall.test(worker, claim.want) || excludedOwners.contains(worker.owner())) {
                continue;
            }
            sampled++;
            SpaceWants from = claim.group.bestServedCall(worker, nowMillis);
            if (from != null) {
                double gain = claim.group.gain(worker, from, claim.want.space());
                best = best == null || gain > best.gain ? new Move(claim, worker, from, gain) : best;
            }
        }
        return best;
    }
}
