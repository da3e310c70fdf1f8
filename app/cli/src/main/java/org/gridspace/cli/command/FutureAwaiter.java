package org.gridspace.cli.command;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.gridspace.cli.outcome.FailureReport;

/** Waits for the result of a future and unwraps its failure. */
public final class FutureAwaiter {
    private FutureAwaiter() {}

    /**
     * Returns the value of {@code future}, or throws the exception that it failed with, without the wrapper exceptions.
     */
    public static <T> T await(CompletableFuture<T> future) throws Exception {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (FailureReport.unwrapped(e) instanceof Exception cause) {
                throw cause;
            }
            throw e;
        }
    }
}
