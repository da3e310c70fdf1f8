package org.gridspace.task;

import java.time.Duration;
import java.util.Optional;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.PublicApi;

/**
 * Operations with which a task writes, reads and takes the entries of its job.
 *
 * <p>Entries must have a public field {@code UUID job}, which they can inherit from {@link JobBound}. In both entries
 * and templates, a null value in that field stands for the task's own job. The space rejects the ID of any other job.
 * Objects passed to these methods are never modified.
 *
 * <p>Durations are truncated to whole milliseconds. A duration of more than 292 million years means forever.
 *
 * <p>Any thread of the job may call these methods while the task is running. At most 64 calls to the space are in
 * progress at a time; further calls wait.
 *
 * <p>All methods throw {@link JobSpaceException} if the space did not perform the operation or cannot be reached. They
 * throw {@link IllegalArgumentException} if an entry or template is invalid: it is null, its class is not public, its
 * class has no public no-argument constructor or no {@code job} field, or it contains a value that cannot be stored.
 */
@PublicApi
public interface JobOperations {
    /**
     * Writes an entry to the space.
     *
     * @param entry the entry to write
     * @param lease how long the entry stays in the space unless it is taken; must be positive. An untrusted worker
     *     or a lender gets at most five times the job's lease, and the program is then warned
     * @return the lease duration that the space granted
     */
    Duration write(Entry entry, Duration lease);

    /**
     * Returns a copy of an entry that matches a template. An entry matches if its class is the template's class or a
     * subclass, and its fields equal all non-null fields of the template.
     *
     * @param template the template to match
     * @param wait the maximum time to wait for a matching entry; zero or more
     * @return the entry, or an empty {@code Optional} if the wait timed out
     */
    <T extends Entry> Optional<T> read(T template, Duration wait);

    /**
     * Removes an entry that matches a template from the space and returns it.
     *
     * <p>If the thread is interrupted, this method either returns the entry with the thread's interrupt flag set, or
     * leaves the entry in the space and throws an exception.
     *
     * <p>If the task dies before its result is written, an entry taken in an uncommitted {@link JobTransaction} is
     * restored to the space. Any other entry that the task has taken is lost.
     *
     * @param template the template to match
     * @param wait the maximum time to wait for a matching entry; zero or more
     * @return the entry, or an empty {@code Optional} if the wait timed out
     */
    <T extends Entry> Optional<T> take(T template, Duration wait);

    /** Reads an entry like {@link #read}, but waits only if a matching entry exists and is locked by a transaction. */
    <T extends Entry> Optional<T> readIfExists(T template, Duration wait);

    /** Takes an entry like {@link #take}, but waits only if a matching entry exists and is locked by a transaction. */
    <T extends Entry> Optional<T> takeIfExists(T template, Duration wait);
}
