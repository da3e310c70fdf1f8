package org.gridspace.vocabulary.heap;

import java.util.UUID;

/**
 * Which heap: a random number, and who knows it may use the heap. A job's heap has the number of the job.
 *
 * @param high the upper half
 * @param low the lower half
 */
public record HeapId(long high, long low) {
    /** The heap of a job. */
    public static HeapId of(UUID job) {
        return new HeapId(job.getMostSignificantBits(), job.getLeastSignificantBits());
    }

    @Override
    public String toString() {
        return new UUID(high, low).toString();
    }
}
