package org.gridspace.grid.dispatch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.job.Owner;
import org.gridspace.job.WorkerOfferEntry;
import org.jspecify.annotations.Nullable;

/** Tracks the workers that have offered to run a job's tasks and selects the best worker for each task. */
final class WorkerSelector {
    /** Maximum number of offers that are read. */
    static final int MAX_OFFERS = 10_000;

    private static final double UNKNOWN_MILLIS = 1_000;

    private final int slotsEach;
    private final DispatchContext context;
    private final Map<String, CandidateWorker> workers = new LinkedHashMap<>();
    private final Map<String, OwnerReputation> owners = new LinkedHashMap<>();
    private List<CandidateWorker> present = List.of();
    private long inputBytes;
    private long results;
    private double averageMillis = UNKNOWN_MILLIS;

    /**
     * A selected worker.
     *
     * @param why the human-readable reason for the selection
     */
    record Choice(CandidateWorker worker, String why) {}

    /**
     * Creates a selector without workers.
     *
     * @param slotsEach the number of worker slots that one task occupies
     */
    WorkerSelector(int slotsEach, DispatchContext context) {
        this.context = context;
        this.slotsEach = slotsEach;
    }

    /** Sets the total size of the job's inputs in bytes. */
    void setInputBytes(long bytes) {
        inputBytes = bytes;
    }

    /**
     * Replaces the current offers with the given ones, which are ordered oldest first. In a grid with credentials, an
     * offer that no member has signed is ignored.
     */
    void updateOffers(List<WorkerOfferEntry> offers) {
        var latest = new LinkedHashMap<String, WorkerOfferEntry>();
        for (WorkerOfferEntry offer : offers) {
            // Offers are identified by their secret queue, so that no worker can replace another's offer.
            if (offer.worker != null
                    && offer.queue != null
                    && (workers.containsKey(offer.queue) || admit(offer.worker, offer.queue, offer))) {
                latest.put(offer.queue, offer);
            }
        }
        present.forEach(worker -> worker.updateOffer(null));
        present = workers.values().stream()
                .filter(worker -> latest.containsKey(worker.queue()))
                .toList();
        present.forEach(worker -> worker.updateOffer(latest.get(worker.queue())));
    }

    private boolean admit(String worker, String queue, WorkerOfferEntry offer) {
        Owner owner = context.ownerOf(offer);
        if (owner.equals(Owner.UNPROVEN) || context.isForTrustedWorkersOnly() && !context.trusts(owner)) {
            return false;
        } else if (workers.size() >= 2 * MAX_OFFERS) {
            workers.values().retainAll(Set.copyOf(present));
        }
        workers.put(
                queue,
                new CandidateWorker(
                        worker, owners.computeIfAbsent(owner.key(), key -> new OwnerReputation(owner)), offer));
        return true;
    }

    /**
     * Returns the eligible worker with free capacity that is expected to deliver a result first, or null if there is
     * none.
     */
    @Nullable
    Choice pick(Predicate<CandidateWorker> eligible) {
        CandidateWorker best = null;
        double bestMillis = Double.MAX_VALUE;
        int among = 0;
        for (CandidateWorker each : present) {
            if (each.hasCapacity(slotsEach) && eligible.test(each)) {
                among++;
                double millis = each.expectedMillis(averageMillis, inputBytes);
                best = millis < bestMillis ? each : best;
                bestMillis = Math.min(millis, bestMillis);
            }
        }
        String rank =
                among == 1 ? "the only one that is eligible and free" : "the fastest of " + among + " eligible workers";
        return best == null ? null : new Choice(best, rank + ": " + best.reasons(inputBytes));
    }

    boolean hasCapacity() {
        return present.stream().anyMatch(each -> each.hasCapacity(slotsEach));
    }

    /** Returns whether an eligible worker would start a task immediately. */
    boolean hasIdle(Predicate<CandidateWorker> eligible) {
        return present.stream().anyMatch(each -> each.isIdle(slotsEach) && eligible.test(each));
    }

    /** Returns whether there is an eligible worker, whether or not it currently has capacity. */
    boolean hasEligible(Predicate<CandidateWorker> eligible) {
        return present.stream().anyMatch(each -> each.isAvailable() && eligible.test(each));
    }

    /** Records a result that arrived the given time after its assignment. */
    void recordResult(CandidateWorker worker, long millis) {
        worker.recordResult(millis);
        averageMillis += (millis - averageMillis) / Math.min(++results, 16);
    }

    /** Returns whether a task that was assigned the given time ago is slow compared with the finished tasks. */
    boolean isSlow(long millis) {
        return results > 0 && millis > 500 + 1.5 * averageMillis;
    }

    List<String> workerLines() {
        return workers.isEmpty()
                ? List.of("no worker has offered to run tasks of this job")
                : workers.values().stream()
                        .map(each -> each.summary(inputBytes))
                        .toList();
    }

    List<String> ownerLines() {
        return owners.values().stream().map(OwnerReputation::toString).toList();
    }
}
