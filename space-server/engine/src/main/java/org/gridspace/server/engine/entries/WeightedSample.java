package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.LongCollection;

/**
 * A bounded number of entries that stand for all entries of a type in a set.
 *
 * @param weights the number of entries that each chosen entry stands for. These numbers add up to the exact total
 * @param uneven the number of entries among which the choice may be biased
 */
public record WeightedSample(Long2LongMap weights, long uneven) {
    /**
     * Draws a sample.
     *
     * @param strata see {@link IdQueue#sample}
     * @param certain entries that are chosen if they are in the set. They must be of the type
     */
    public static WeightedSample of(IndexedEntrySet set, TypeNode type, int strata, LongCollection certain) {
        var chosen = new Long2LongLinkedOpenHashMap();
        certain.longStream().filter(set::contains).forEach(id -> chosen.put(id, 1));
        Long2LongMap drawn = set.queue(type).sample(strata, set::contains);
        chosen.keySet().forEach(drawn::remove);
        long rest = set.count(type) - chosen.size();
        double scale = (double) rest / drawn.values().longStream().sum();
        long sum = 0;
        long assigned = 0;
        for (Long2LongMap.Entry each : drawn.long2LongEntrySet()) {
            sum += each.getLongValue();
            long weight = Math.round(sum * scale) - assigned;
            if (weight > 0) {
                chosen.put(each.getLongKey(), weight);
                assigned += weight;
            }
        }
        if (assigned < rest) { // only certain entries were drawn
            chosen.addTo(set.oldest(type), rest - assigned);
        }
        return new WeightedSample(chosen, set.queue(type).unevenlySampled(strata));
    }
}
