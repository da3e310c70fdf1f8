package org.gridspace.worker;

import java.util.Map;
import java.util.Set;
import org.gridspace.job.JobNeeds;
import org.gridspace.worker.idle.When;
import org.gridspace.worker.share.Ledger;

/**
 * On which terms a machine is lent. Immutable.
 *
 * @param weights how much owners get beside each other, by their names; 1 for all others
 * @param labels what it has that jobs may need
 * @param when tasks run
 */
public record Lending(Map<String, Integer> weights, Set<String> labels, When when) {
    /** Always, and to all alike. */
    public static final Lending STANDARD = new Lending(Map.of(), Set.of(), When.ALWAYS);

    /** Copies and checks. */
    public Lending {
        weights = Map.copyOf(weights);
        labels = JobNeeds.labels(labels);
        weights.forEach((owner, weight) -> {
            if (owner.isBlank()) {
                throw new IllegalArgumentException("a weight is somebody's: OWNER=" + weight);
            } else if (weight < 1 || weight > Ledger.MOST_WEIGHT) {
                throw new IllegalArgumentException(
                        "the weight of " + owner + " is 1 to " + Ledger.MOST_WEIGHT + ", not " + weight);
            }
        });
    }
}
