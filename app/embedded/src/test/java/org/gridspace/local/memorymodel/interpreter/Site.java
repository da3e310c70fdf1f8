package org.gridspace.local.memorymodel.interpreter;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.gridspace.local.memorymodel.program.Kind;
import org.gridspace.task.Shared;

/** The operations that a thread gets from its process. A program calls only those that its thread's place offers. */
interface Site {
    /** Starts a thread of the program, and returns the call that waits for the values that it has read. */
    Callable<Map<String, Long>> fork(World world, int thread);

    /** Returns a {@code GridLock} in a master, and a {@code JobLock} in a task. */
    Lock lock(String name);

    void writeEntry(String name, int number, boolean inTransaction) throws Exception;

    /** Waits for an entry, and reads, takes or claims it, depending on the kind. */
    void awaitEntry(String name, int number, Kind kind) throws Exception;

    default Condition condition(String lock) {
        throw new UnsupportedOperationException("only a master's locks have conditions");
    }

    default Shared<Integer> shared(String name) {
        throw new UnsupportedOperationException("only tasks have shared values");
    }

    default void checkpoint(Progress progress) {
        throw new UnsupportedOperationException("only tasks have checkpoints");
    }

    default Optional<Progress> restore() {
        throw new UnsupportedOperationException("only tasks have checkpoints");
    }
}
