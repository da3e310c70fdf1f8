package org.gridspace.grid.dispatch;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of workers, ordered by a rank. The workers are grouped by owner, so a search under a quorum skips all workers
 * of an owner in one step. Not thread-safe.
 */
final class RankedWorkers {
    private static final Comparator<Ranked> ORDER =
            Comparator.comparingDouble(Ranked::rank).thenComparingLong(ranked -> ranked.worker.number());

    private final Map<CandidateWorker, Ranked> all = new HashMap<>();
    private final Map<OwnerReputation, NavigableSet<Ranked>> byOwner = new HashMap<>();
    private final NavigableSet<Ranked> bestOfEachOwner = new TreeSet<>(ORDER);

    private record Ranked(CandidateWorker worker, double rank) {}

    int size() {
        return all.size();
    }

    /** Adds a worker, moves it to another rank or removes it. A lower rank is better. */
    void update(CandidateWorker worker, boolean belongs, double rank) {
        Ranked before = all.get(worker);
        if (before == null ? !belongs : belongs && before.rank == rank) {
            return;
        }
        NavigableSet<Ranked> ofOwner = byOwner.computeIfAbsent(worker.reputation(), owner -> new TreeSet<>(ORDER));
        if (!ofOwner.isEmpty()) {
            bestOfEachOwner.remove(ofOwner.first());
        }
        if (before != null) {
            all.remove(worker);
            ofOwner.remove(before);
        }
        if (belongs) {
            var now = new Ranked(worker, rank);
            all.put(worker, now);
            ofOwner.add(now);
        }
        if (!ofOwner.isEmpty()) {
            bestOfEachOwner.add(ofOwner.first());
        }
    }

    /** Returns the best worker that passes both tests, or null if there is none. */
    @Nullable
    CandidateWorker best(Predicate<OwnerReputation> owners, Predicate<CandidateWorker> workers) {
        Ranked best = null;
        for (Ranked first : bestOfEachOwner) {
            if (best != null && ORDER.compare(first, best) > 0) {
                break;
            }
            Ranked ownersBest =
                    owners.test(first.worker.reputation()) ? bestOf(first.worker.reputation(), workers) : null;
            if (ownersBest != null && (best == null || ORDER.compare(ownersBest, best) < 0)) {
                best = ownersBest;
            }
        }
        return best == null ? null : best.worker;
    }

    private @Nullable Ranked bestOf(OwnerReputation owner, Predicate<CandidateWorker> workers) {
        for (Ranked each : byOwner.getOrDefault(owner, Collections.emptyNavigableSet())) {
            if (workers.test(each.worker)) {
                return each;
            }
        }
        return null;
    }
}
