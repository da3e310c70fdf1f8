package org.gridspace.sandbox.runtime;

/**
 * The thread group of a job. It halts the sandbox process when a thread dies from exceeding a resource limit. Otherwise
 * the rest of the task might wait for that thread forever, or continue with incomplete data. A thread's own uncaught
 * exception handler, including one set by an executor, takes precedence. Thread-safe.
 */
final class JobThreadGroup extends ThreadGroup {
    private final LimitExitHandler exitHandler;
    private final LimitClassifier signs;

    JobThreadGroup(LimitExitHandler exitHandler, LimitClassifier signs) {
        super("job");
        this.exitHandler = exitHandler;
        this.signs = signs;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
        String limit = signs.limit(thrown);
        if (limit != null) {
            exitHandler.exitAtLimit(limit, ExceptionReporter.line(thrown), null);
        }
        super.uncaughtException(thread, thrown);
    }
}
