package org.gridspace.allocation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the accounts of workers whose time is balanced together. Each worker divides its slots by weight among the
 * owners whose tasks wait in its spaces. An owner is entitled to what it would get if each worker served every space,
 * and the owner's wants are entitled to equal parts of that. Confined to the allocator's thread.
 */
final class BalancedGroup {
    /** The factor by which a move must be better than its own size suggests, so that workers do not go back and forth. */
    private static final double HYSTERESIS = 1.5;

    private final Map<String, Integer> weights;
    private final Function<UUID, @Nullable SpaceWants> spaces;
    private List<WorkerState> workers = List.of();
    private Map<WantState, WantAccounts> wants = Map.of();
    private Map<String, OwnerAccount> owners = Map.of();

    private static final class OwnerAccount {
        final ShareAccount account = new ShareAccount();
        final int weight;
        int wantsOfWorker; // used only within divide

        OwnerAccount(int weight) {
            this.weight = weight;
        }
    }

    private record WantAccounts(ShareAccount own, OwnerAccount owner) {}

    /**
     * @param weights the weights other than 1, by owner key
     * @param spaces finds a space with demand by its ID
     */
    BalancedGroup(Map<String, Integer> weights, Function<UUID, @Nullable SpaceWants> spaces) {
        this.weights = weights;
        this.spaces = spaces;
    }

    List<WorkerState> workers() {
        return workers;
    }

    /** Settles the accounts, and recomputes them for the given workers and competing wants. */
    void update(List<WorkerState> members, List<WantState> competing, long elapsedMillis) {
        workers = members;
        wants.values().forEach(each -> each.own.settle(elapsedMillis));
        owners.values().forEach(each -> each.account.settle(elapsedMillis));
        Map<WantState, WantAccounts> nextWants = new HashMap<>();
        Map<String, OwnerAccount> nextOwners = new HashMap<>();
        for (WantState want : competing) {
            OwnerAccount owner = nextOwners.computeIfAbsent(
                    want.needs().owner(),
                    key -> owners.getOrDefault(key, new OwnerAccount(weights.getOrDefault(key, 1))));
            nextWants.put(want, wants.getOrDefault(want, new WantAccounts(new ShareAccount(), owner)));
        }
        wants = nextWants;
        owners = nextOwners;
        Map<BitSet, List<WorkerState>> alike = new LinkedHashMap<>();
        for (WorkerState worker : workers) {
            alike.computeIfAbsent(usable(worker, competing), any -> new ArrayList<>())
                    .add(worker);
            divide(worker, servedWants(worker), ShareAccount::receive);
        }
        for (List<WorkerState> same : alike.values()) {
            WorkerState first = same.get(0);
            double factor = same.stream().mapToDouble(WorkerState::slots).sum() / first.slots();
            divide(first, competing, (account, slots) -> account.entitle(factor * slots));
        }
    }

    private static BitSet usable(WorkerState worker, List<WantState> wants) {
        var positions = new BitSet(wants.size());
        for (int i = 0; i < wants.size(); i++) {
            positions.set(i, wants.get(i).canUse(worker));
        }
        return positions;
    }

    private List<WantState> servedWants(WorkerState worker) {
        List<WantState> served = new ArrayList<>();
        worker.calls().keySet().forEach(space -> served.addAll(space.wants()));
        UUID homeId = worker.status().home();
        SpaceWants home = homeId == null ? null : spaces.apply(homeId);
        if (home != null) {
            served.addAll(home.wants());
        }
        return served;
    }

    /** Passes on the slots that each account gets from a worker that serves the given wants. */
    private void divide(WorkerState worker, Collection<WantState> served, ObjDoubleConsumer<ShareAccount> receiver) {
        List<WantAccounts> sharing = new ArrayList<>(served.size());
        double totalWeight = 0;
        for (WantState want : served) {
            WantAccounts accounts = wants.get(want);
            if (accounts != null && want.canUse(worker)) {
                sharing.add(accounts);
                totalWeight += accounts.owner.wantsOfWorker++ == 0 ? accounts.owner.weight : 0;
            }
        }
        for (WantAccounts accounts : sharing) {
            double slots = worker.slots() * (accounts.owner.weight / totalWeight) / accounts.owner.wantsOfWorker;
            receiver.accept(accounts.own, slots);
            receiver.accept(accounts.owner.account, slots);
        }
        sharing.forEach(accounts -> accounts.owner.wantsOfWorker = 0);
    }

    /** Returns the sum of the deficits of a want and of its owner, in slots. */
    double deficit(WantState want) {
        WantAccounts accounts = wants.get(want);
        return accounts == null ? 0 : accounts.own.deficit() + accounts.owner.account.deficit();
    }

    /** Returns the space that can best do without the worker, or null if all of the worker's calls are protected. */
    @Nullable
    SpaceWants bestServedCall(WorkerState worker, long nowMillis) {
        SpaceWants best = null;
        double lowest = Double.POSITIVE_INFINITY;
        for (Map.Entry<SpaceWants, WorkerState.Call> call : worker.calls().entrySet()) {
            double deficit = 0;
            for (WantState want : call.getKey().wants()) {
                deficit += want.canUse(worker) ? deficit(want) : 0;
            }
            if (deficit < lowest && call.getValue().protectedUntilMillis() <= nowMillis) {
                best = call.getKey();
                lowest = deficit;
            }
        }
        return best;
    }

    /**
     * Returns by how much a move would reduce the sum of the squared deficits, less a margin. A move is worthwhile if the
     * result is positive.
     */
    double gain(WorkerState worker, SpaceWants from, SpaceWants to) {
        double gain = 0;
        for (Map.Entry<ShareAccount, Double> each : changes(worker, from, to).entrySet()) {
            double change = each.getValue();
            gain += 2 * each.getKey().deficit() * change - HYSTERESIS * change * change;
        }
        return gain;
    }

    /** Replaces one call of a worker with another. */
    void move(WorkerState worker, SpaceWants from, SpaceWants to, long nowMillis) {
        changes(worker, from, to).forEach(ShareAccount::receive);
        from.withdraw(worker);
        to.call(worker, nowMillis);
    }

    private Map<ShareAccount, Double> changes(WorkerState worker, SpaceWants from, SpaceWants to) {
        Map<ShareAccount, Double> changes = new LinkedHashMap<>();
        List<WantState> served = servedWants(worker);
        divide(worker, served, (account, slots) -> changes.merge(account, -slots, Double::sum));
        served.removeIf(want -> want.space() == from);
        served.addAll(to.wants());
        divide(worker, served, (account, slots) -> changes.merge(account, slots, Double::sum));
        return changes;
    }
}
