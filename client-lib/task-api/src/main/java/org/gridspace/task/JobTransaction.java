package org.gridspace.task;

import org.gridspace.annotation.PublicApi;

/**
 * A transaction in which a task's operations on entries take effect together or not at all. The transaction ends when
 * {@link #commit} or {@link #close} is called, when its lease expires, or when the task ends. Thread-safe.
 *
 * <pre>{@code
 * try (JobTransaction both = JobSpace.current().begin(Duration.ofSeconds(10))) {
 *     Counter counter = both.take(new Counter(), Duration.ofSeconds(5)).orElseThrow();
 *     counter.value++;
 *     both.write(counter, Duration.ofMinutes(1));
 *     both.commit();
 * }
 * }</pre>
 */
@PublicApi
public interface JobTransaction extends JobOperations, AutoCloseable {
    /**
     * Commits the transaction, making all its operations permanent.
     *
     * @throws JobSpaceException with {@link JobSpaceException.Happened#NO} if the transaction has already ended and
     *     none of its operations took effect
     */
    void commit();

    /**
     * Aborts the transaction unless it was committed. This method never throws an exception: if the space cannot be
     * notified, the transaction is aborted when its lease expires.
     */
    @Override
    void close();
}
