package org.gridspace.task;

/**
 * Operations of a task that take effect together or not at all. Ends with {@link #commit} or {@link #close}, with its lease, and
 * with its task. Thread-safe.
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
public interface JobTransaction extends JobOperations, AutoCloseable {
    /**
     * Makes everything done in it final.
     *
     * @throws JobSpaceException with {@link JobSpaceException.Happened#NO} if it is over already, and nothing of it holds
     */
    void commit();

    /** Aborts it unless it was committed. Never throws: what can't be told to the space ends with the lease. */
    @Override
    void close();
}
