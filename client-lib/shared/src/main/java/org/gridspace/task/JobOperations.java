package org.gridspace.task;

import java.time.Duration;
import java.util.Optional;
import net.jini.core.entry.Entry;

/**
 * What a task can do with the entries of its job. Entries have a public field {@code UUID job} (as {@link JobBound} has); where it
 * is null it stands for the task's own job, in templates too, and the space refuses every other job's. The objects that are passed
 * in are never changed.
 *
 * <p>Durations are cut to whole milliseconds; those of more than 292 million years mean for ever. All methods may be called by any
 * thread of the job, as long as the task runs; at most 64 calls are on their way to the space at a time, further ones wait.
 *
 * <p>All methods throw {@link JobSpaceException} when the space didn't do it or can't be reached, and {@link
 * IllegalArgumentException} for what is no entry or template: a null, a class that isn't public or has no public no-arg
 * constructor, a class without the field {@code job}, a value that can't be stored.
 */
public interface JobOperations {
    /**
     * Writes an entry.
     *
     * @param lease how long it is to stay if nobody takes it, more than 0; the space cuts it to what the job's master granted
     * @return the lease that the space granted
     */
    Duration write(Entry entry, Duration lease);

    /**
     * A copy of an entry that matches: whose class is the template's or extends it, and whose fields equal those that the template
     * fills.
     *
     * @param wait how long to wait for one at most, 0 or more
     * @return empty if there was none in time
     */
    <T extends Entry> Optional<T> read(T template, Duration wait);

    /**
     * Takes an entry that matches out of the space. An interrupted call either returns the entry, with the thread's interrupt flag
     * set, or leaves it in the space and throws. An entry that was taken for a task which dies before its result is written goes
     * back if it was taken in a {@link JobTransaction}; otherwise it is gone with the task.
     *
     * @param wait how long to wait for one at most, 0 or more
     * @return empty if there was none in time
     */
    <T extends Entry> Optional<T> take(T template, Duration wait);

    /** As {@link #read}, but waits only for entries that are there and held by somebody's transaction. */
    <T extends Entry> Optional<T> readIfExists(T template, Duration wait);

    /** As {@link #take}, but waits only for entries that are there and held by somebody's transaction. */
    <T extends Entry> Optional<T> takeIfExists(T template, Duration wait);
}
