package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/** Code that a task can capture, and that may throw any exception. */
@FunctionalInterface
interface Action extends Serializable {
    void run() throws Exception;

    default void runUnchecked() {
        try {
            run();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    static void locked(Lock lock, Action body) throws Exception {
        lock.lock();
        try {
            body.run();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a synchronizer that has no blocking method. */
    static void poll(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }
}
