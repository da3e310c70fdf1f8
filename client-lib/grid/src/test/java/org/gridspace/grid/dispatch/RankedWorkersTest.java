package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.gridspace.job.Owner;
import org.gridspace.job.WorkerOfferEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankedWorkersTest {
    private static final long SEED = 1;

    private final RankedWorkers ranked = new RankedWorkers();
    private final List<OwnerReputation> owners = IntStream.range(0, 1_000)
            .mapToObj(i -> new OwnerReputation(new Owner("o" + i, "o" + i), _ -> null))
            .toList();

    private CandidateWorker worker(int number, int owner) {
        return new CandidateWorker(number, "w" + number, owners.get(owner), new WorkerOfferEntry());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 999})
    void best_ofAThousandWorkersWithoutTheBestOwner_examinesOne(int otherOwners) {
        for (int i = 0; i < 1_000; i++) {
            ranked.update(worker(i, Math.max(0, i - (999 - otherOwners))), true, i);
        }
        var examined = new AtomicInteger();

        CandidateWorker best = ranked.best(owner -> owner != owners.get(0), worker -> examined.incrementAndGet() > 0);

        assertThat(best.reputation()).isSameAs(owners.get(1));
        assertThat(examined).hasValue(1);
    }

    @Test
    void best_afterRandomUpdates_agreesWithAScan() {
        var random = new Random(SEED);
        List<CandidateWorker> workers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            workers.add(worker(i, random.nextInt(5)));
        }
        Map<CandidateWorker, Integer> ranks = new HashMap<>();
        for (int step = 0; step < 5_000; step++) {
            CandidateWorker changed = workers.get(random.nextInt(workers.size()));
            int rank = random.nextInt(8);
            ranked.update(changed, rank > 1, rank);
            ranks.compute(changed, (worker, old) -> rank > 1 ? rank : null);
            OwnerReputation excluded = owners.get(random.nextInt(5));
            int remainder = random.nextInt(3);
            Predicate<CandidateWorker> suits = worker -> worker.number() % 3 == remainder;

            assertThat(ranked.best(owner -> owner != excluded, suits))
                    .as("seed %d, step %d", SEED, step)
                    .isSameAs(ranks.keySet().stream()
                            .filter(suits.and(worker -> worker.reputation() != excluded))
                            .min(Comparator.<CandidateWorker>comparingInt(ranks::get)
                                    .thenComparingLong(CandidateWorker::number))
                            .orElse(null));
        }
    }
}
