package org.gridspace.client;

import org.gridspace.annotation.PublicApi;
import org.gridspace.client.consumer.RunningAttempt;

/** Tells a {@linkplain EntryHandler handler} which attempt of its entry is running. Immutable. */
@PublicApi
public final class Attempt {
    private final RunningAttempt running;

    private Attempt(RunningAttempt running) {
        this.running = running;
    }

    /**
     * Returns the attempt that the calling thread is running.
     *
     * @throws IllegalStateException if no consumer has called a handler on this thread
     */
    public static Attempt current() {
        RunningAttempt running = RunningAttempt.ofThisThread();
        if (running == null) {
            throw new IllegalStateException(
                    "Attempt.current() works only on the thread on which a consumer has called its handler");
        }
        return new Attempt(running);
    }

    /** Returns the number of this attempt, starting at 1. A postponement does not raise it. */
    public int number() {
        return running.number();
    }

    /** Returns whether the entry is dead if this attempt fails. */
    public boolean isLast() {
        return running.isLast();
    }

    @Override
    public String toString() {
        return "attempt " + number();
    }
}
