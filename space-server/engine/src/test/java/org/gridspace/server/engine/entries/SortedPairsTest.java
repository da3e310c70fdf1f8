package org.gridspace.server.engine.entries;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares {@link SortedPairs} with a tree set, in which a pair is one number. */
class SortedPairsTest {
    private static final long SEED = 117;
    private static final int VALUES = 1_000;

    private final SortedPairs pairs = new SortedPairs();

    @Test
    void operations_atRandomWhileTheSetGrowsAndShrinks_agreeWithATreeSet() {
        var random = new Random(SEED);
        var expected = new TreeSet<Long>();
        for (int step = 0; step < 60_000; step++) {
            long pair = random.nextInt(5 * VALUES);
            if (random.nextInt(20) < (step / 15_000 % 2 == 0 ? 18 : 0)) {
                expected.add(pair);
                pairs.add(pair / VALUES, pair % VALUES);
            } else {
                expected.remove(pair);
                pairs.remove(pair / VALUES, pair % VALUES);
            }
            long from = random.nextInt(5 * VALUES);
            Long next = pairs.seek(from / VALUES, from % VALUES) ? pairs.key() * VALUES + pairs.value() : null;
            assertThat(next).as("seed %d, step %d", SEED, step).isEqualTo(expected.ceiling(from));
            assertThat(pairs.count(from / VALUES, from % VALUES, VALUES))
                    .isEqualTo(
                            expected.subSet(from, (from / VALUES + 1) * VALUES).size());
        }
    }

    @Test
    void bytes_ofASetThatIsFilledAndEmptied_followItsSize() {
        var random = new Random(SEED);
        long[] keys = random.longs(50_000).toArray();
        for (long key : keys) {
            pairs.add(key, 0);
        }
        assertThat(pairs.bytes()).isBetween(16L * keys.length, 20L * keys.length);

        for (long key : keys) {
            pairs.remove(key, 0);
        }
        assertThat(pairs.bytes()).isZero();
    }
}
