package org.gridspace.child;

/**
 * The group of all threads of a job. A thread that dies of a limit ends the child: what is left of the task may wait for
 * it for ever, or go on with a part of what it should have. A thread's own handler, an executor's too, comes before this.
 * Thread-safe.
 */
final class JobThreads extends ThreadGroup {
    private final Ending ending;
    private final LimitSigns signs;

    JobThreads(Ending ending, LimitSigns signs) {
        super("job");
        this.ending = ending;
        this.signs = signs;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
        String limit = signs.limit(thrown);
        if (limit != null) {
            ending.at(limit, Obituary.line(thrown), null);
        }
        super.uncaughtException(thread, thrown);
    }
}
