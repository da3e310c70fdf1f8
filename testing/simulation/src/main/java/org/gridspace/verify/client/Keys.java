package org.gridspace.verify.client;

import java.io.Serializable;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The keys of one round, in pairs: what belongs together, under one transaction, is under the keys of one pair, so that a checker can judge the
 * pairs one by one.
 *
 * @param first the lowest
 * @param pairs how many pairs, 1 or more
 */
public record Keys(int first, int pairs) implements Serializable {
    /** All of them. */
    public List<Integer> all() {
        return IntStream.range(first, first + 2 * pairs).boxed().toList();
    }

    /** The lower key of some pair. */
    int anyPair(RandomGenerator random) {
        return first + 2 * random.nextInt(pairs);
    }
}
