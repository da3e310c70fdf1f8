package org.gridspace.job;

import java.util.List;
import java.util.Set;
import org.gridspace.annotation.Internal;

/**
 * The options that determine whom a job trusts and what it exchanges with untrusted workers. Immutable.
 *
 * @param trustedWorkersOnly whether only trusted workers may run the job's tasks
 * @param owners the owners, besides the job's own, whose workers are trusted
 * @param acceptedResults patterns for the additional classes that untrusted workers may return
 * @param properties the system properties that are sent to every worker
 */
@Internal
public record JobTrust(
        boolean trustedWorkersOnly, Set<String> owners, List<String> acceptedResults, Set<String> properties) {

    /** The default: any worker runs tasks, and only the workers of the job's owner are trusted. */
    public static final JobTrust STANDARD = new JobTrust(false, Set.of(), List.of(), Set.of());

    /** Copies the collections. */
    public JobTrust {
        owners = Set.copyOf(owners);
        acceptedResults = List.copyOf(acceptedResults);
        properties = Set.copyOf(properties);
    }
}
