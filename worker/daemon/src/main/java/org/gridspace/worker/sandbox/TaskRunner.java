package org.gridspace.worker.sandbox;

/**
 * What runs one task at a time: a {@link Child}, or a thread of a program that runs its tasks itself. {@link #run} is called by one thread at a time, the rest by
 * any.
 */
public interface TaskRunner extends AutoCloseable {
    /**
     * Runs one task to its end. An interrupted call ends the runner.
     *
     * @param port where its requests go, on the calling thread; ended when this returns
     * @throws ChildDied if the runner ended before the task did
     */
    TaskReply run(byte[] task, TaskPort port) throws ChildDied, InterruptedException;

    /** How much processor time it has used so far, in nanoseconds. */
    long processorNanos();

    /** Whether it computes just now, or would if it had a processor. */
    boolean isComputing();

    /** Stops its task, and runs no other. Harmless when repeated. */
    @Override
    void close();
}
