package org.gridspace.admin.session;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the answers of a space, but not for so long that a slow space holds up its observer. */
public final class Answers {
    /** The wait for one answer. */
    public static final long TIMEOUT_MILLIS = 3_000;

    private static final long SHORT_WAIT_MILLIS = 500;

    private Answers() {}

    /** Waits for one answer. */
    public static <T> T get(CompletableFuture<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Waits briefly for the given futures. Failures and timeouts are ignored. */
    public static void awaitAll(Collection<CompletableFuture<Void>> looks) throws InterruptedException {
        try {
            CompletableFuture.allOf(looks.toArray(CompletableFuture[]::new))
                    .get(SHORT_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return; // retried at the next poll
        }
    }
}
