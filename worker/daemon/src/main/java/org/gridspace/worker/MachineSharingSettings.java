package org.gridspace.worker;

import java.util.Map;
import java.util.Set;
import org.gridspace.job.JobNeeds;
import org.gridspace.worker.idle.RunConditions;
import org.gridspace.worker.peer.PeerSettings;
import org.gridspace.worker.share.UsageLedger;

/**
 * The terms on which a worker makes its machine available to jobs. Immutable.
 *
 * @param weights the relative share of each owner, by owner name; owners that are not listed have weight 1
 * @param labels the features of this machine that jobs can require
 * @param conditions the conditions under which tasks run
 * @param uploads to which other workers, and how fast, the worker uploads the data of jobs
 */
public record MachineSharingSettings(
        Map<String, Integer> weights, Set<String> labels, RunConditions conditions, PeerSettings uploads) {
    /** The registration attribute that says to which other workers a worker uploads. */
    public static final String UPLOAD_ATTRIBUTE = "upload";

    /** The default terms: tasks run at any time and all owners have the same weight. */
    public static final MachineSharingSettings STANDARD =
            new MachineSharingSettings(Map.of(), Set.of(), RunConditions.ALWAYS);

    /** Copies the collections and validates the weights and labels. */
    public MachineSharingSettings {
        weights = Map.copyOf(weights);
        labels = JobNeeds.labels(labels);
        weights.forEach((owner, weight) -> {
            if (owner.isBlank()) {
                throw new IllegalArgumentException("a share of CPU time must name an owner; write OWNER=" + weight);
            } else if (weight < 1 || weight > UsageLedger.MAX_WEIGHT) {
                throw new IllegalArgumentException(
                        "the weight of " + owner + " must be 1 to " + UsageLedger.MAX_WEIGHT + ", not " + weight);
            }
        });
    }

    /** Creates terms with the default settings for uploads. */
    public MachineSharingSettings(Map<String, Integer> weights, Set<String> labels, RunConditions conditions) {
        this(weights, labels, conditions, PeerSettings.DEFAULT);
    }
}
