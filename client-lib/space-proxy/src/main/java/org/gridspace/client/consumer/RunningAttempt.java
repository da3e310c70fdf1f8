package org.gridspace.client.consumer;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The attempt that a handler is running, in the program or in a sandbox.
 *
 * @param number 1 for the first attempt
 * @param isLast whether the entry is dead if this attempt fails
 */
public record RunningAttempt(int number, boolean isLast) {
    private static final ThreadLocal<@Nullable RunningAttempt> CURRENT = new ThreadLocal<>();

    /** Returns the attempt of the calling thread, or null if the thread is not in a handler. */
    public static @Nullable RunningAttempt ofThisThread() {
        return CURRENT.get();
    }

    /** Calls a handler, which sees this attempt. */
    public <R extends @Nullable Object> R call(Callable<R> handler) throws Exception {
        CURRENT.set(this);
        try {
            return handler.call();
        } finally {
            CURRENT.set(null);
        }
    }
}
