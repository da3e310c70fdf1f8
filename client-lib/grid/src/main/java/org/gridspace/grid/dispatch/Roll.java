package org.gridspace.grid.dispatch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.Owner;
import org.jspecify.annotations.Nullable;

/** The workers that have offered to a job, and the choice among them. */
final class Roll {
    /** So many offers are read. */
    static final int MOST = 10_000;

    private static final double UNKNOWN_MILLIS = 1_000;

    private final int slotsEach;
    private final Map<String, Candidate> workers = new LinkedHashMap<>();
    private final Map<String, Reputation> owners = new LinkedHashMap<>();
    private List<Candidate> present = List.of();
    private long inputBytes;
    private long results;
    private double usualMillis = UNKNOWN_MILLIS;

    /** @param why in words */
    record Choice(Candidate worker, String why) {}

    /** @param slotsEach how many slots a task counts for */
    Roll(int slotsEach) {
        this.slotsEach = slotsEach;
    }

    /** The job's inputs have so many bytes. */
    void inputs(long bytes) {
        inputBytes = bytes;
    }

    /** These are the offers now, the oldest first. With keys, one that no member attests doesn't count. */
    void offered(List<OfferEntry> offers) {
        var latest = new LinkedHashMap<String, OfferEntry>();
        for (OfferEntry offer : offers) {
            if (offer.worker != null && (workers.containsKey(offer.worker) || admit(offer.worker, offer))) {
                latest.put(offer.worker, offer);
            }
        }
        present.forEach(worker -> worker.offers(null));
        present = workers.values().stream()
                .filter(worker -> latest.containsKey(worker.worker()))
                .toList();
        present.forEach(worker -> worker.offers(latest.get(worker.worker())));
    }

    private boolean admit(String worker, OfferEntry offer) {
        Owner owner = Owner.behind(offer.words(), offer.attestation, Owner.of(offer.whose));
        if (owner.equals(Owner.UNPROVEN)) {
            return false;
        } else if (workers.size() >= 2 * MOST) {
            workers.values().retainAll(Set.copyOf(present));
        }
        workers.put(
                worker,
                new Candidate(worker, owners.computeIfAbsent(owner.key(), key -> new Reputation(owner)), offer));
        return true;
    }

    /** Who of those that have room and may have a task will bring its result first; null if there is none. */
    @Nullable
    Choice pick(Predicate<Candidate> may) {
        Candidate best = null;
        double bestMillis = Double.MAX_VALUE;
        int among = 0;
        for (Candidate each : present) {
            if (each.hasRoom(slotsEach) && may.test(each)) {
                among++;
                double millis = each.expectedMillis(usualMillis, inputBytes);
                best = millis < bestMillis ? each : best;
                bestMillis = Math.min(millis, bestMillis);
            }
        }
        String rank = among == 1 ? "the only one that may have it now" : "the quickest of " + among;
        return best == null ? null : new Choice(best, rank + ": " + best.reasons(inputBytes));
    }

    boolean hasRoom() {
        return present.stream().anyMatch(each -> each.hasRoom(slotsEach));
    }

    /** Whether one that may have a task would begin with it at once. */
    boolean hasIdle(Predicate<Candidate> may) {
        return present.stream().anyMatch(each -> each.isIdle(slotsEach) && may.test(each));
    }

    /** Whether one may have it, now or later. */
    boolean has(Predicate<Candidate> may) {
        return present.stream().anyMatch(each -> each.isWilling() && may.test(each));
    }

    /** A result has come so long after its grant. */
    void answered(Candidate worker, long millis) {
        worker.answered(millis);
        usualMillis += (millis - usualMillis) / Math.min(++results, 16);
    }

    /** Whether a task that was granted so long ago is slow beside those that have ended. */
    boolean isSlow(long millis) {
        return results > 0 && millis > 500 + 1.5 * usualMillis;
    }

    List<String> workerLines() {
        return workers.isEmpty()
                ? List.of("no worker has offered")
                : workers.values().stream()
                        .map(each -> each.standing(inputBytes))
                        .toList();
    }

    List<String> ownerLines() {
        return owners.values().stream().map(Reputation::toString).toList();
    }
}
