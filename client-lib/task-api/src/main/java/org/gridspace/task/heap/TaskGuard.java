package org.gridspace.task.heap;

import org.jspecify.annotations.Nullable;

/** Keeps one attempt of a task from running on shared state that an earlier attempt has changed. Thread-safe. */
public interface TaskGuard {
    /**
     * Called before the task gets access to shared state.
     *
     * @throws HeapFailure if an earlier attempt has changed shared state
     */
    void beforeAccess();

    /** Called before a change of the task becomes visible to others. */
    void beforeChange();

    /** Tells the task's worker that a thread begins (1) or ends (-1) a wait whose request bypasses that worker. */
    default void countWaits(int more) {}

    /** Asks the space why the job's waits on shared state may never end. Returns null if the job has lost no task. */
    @Nullable
    String lostPartner();
}
