package org.gridspace.examples;

/** Receives progress updates from a running example. */
@FunctionalInterface
public interface ProgressListener {
    /**
     * Reports progress. Called on the thread that runs the job: once before the first step, and then repeatedly
     * until all steps are complete.
     *
     * @param done the number of completed steps
     * @param total the total number of steps, which does not change during a job
     */
    void progress(long done, long total);

    /** Returns a listener that ignores all updates. */
    static ProgressListener none() {
        return (done, total) -> {};
    }
}
