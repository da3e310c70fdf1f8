package org.gridspace.verify.client;

import java.io.Serializable;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The range of entry keys that one round of fault injection uses, grouped in pairs. A transaction uses only the keys of
 * one pair, so the checker can check each pair separately.
 *
 * @param first the lowest key
 * @param pairs the number of pairs, at least 1
 */
public record EntryKeyRange(int first, int pairs) implements Serializable {
    /** Returns all keys in the range. */
    public List<Integer> all() {
        return IntStream.range(first, first + 2 * pairs).boxed().toList();
    }

    /** Returns the lower key of a random pair. */
    int anyPair(RandomGenerator random) {
        return first + 2 * random.nextInt(pairs);
    }
}
