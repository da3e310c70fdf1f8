package org.gridspace.job;

import java.util.List;
import java.util.Set;
import org.gridspace.annotation.Internal;

/**
 * The options that determine whom a job trusts and what it exchanges with untrusted workers. Immutable.
 *
 * @param admission which workers may run the job's tasks
 * @param owners the owners, besides the job's own, whose workers are trusted
 * @param acceptedResults patterns for the additional classes that untrusted workers may return
 * @param properties the system properties that are sent to every worker
 * @param variables the environment variables that are sent to every worker
 * @param maxResultBytes the serialized size of the largest result that an untrusted worker may return
 */
@Internal
public record JobTrust(
        Admission admission,
        Set<String> owners,
        List<String> acceptedResults,
        Set<String> properties,
        Set<String> variables,
        long maxResultBytes) {
    /** The default of {@link #maxResultBytes}, which is what the most generous bundled policy lets a task return. */
    public static final long MAX_RESULT_BYTES = 256 << 20;

    /** The system property that lets any worker run the jobs that have made no choice. */
    public static final String ANY_WORKER_PROPERTY = "gridspace.any-worker";

    /** The default, in which only the workers of the job's owner are trusted. */
    public static final JobTrust STANDARD =
            new JobTrust(Admission.UNSTATED, Set.of(), List.of(), Set.of(), Set.of(), MAX_RESULT_BYTES);

    /** The workers that a job's options admit. */
    public enum Admission {
        /** Only trusted workers in a secured grid, and otherwise any. */
        UNSTATED,
        TRUSTED,
        ANY
    }

    /** Copies the collections. */
    public JobTrust {
        owners = Set.copyOf(owners);
        acceptedResults = List.copyOf(acceptedResults);
        properties = Set.copyOf(properties);
        variables = Set.copyOf(variables);
    }
}
