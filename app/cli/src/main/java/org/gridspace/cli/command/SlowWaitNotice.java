package org.gridspace.cli.command;

import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Tells the user what a command is waiting for if the wait lasts more than a few seconds. */
public final class SlowWaitNotice {
    private static final int QUIET_SECONDS = 6;

    private SlowWaitNotice() {}

    /**
     * Schedules the notice. It is not printed if the returned future is completed first.
     *
     * @param what the rest of a sentence that starts with "Waiting for"
     * @return a future that the caller completes when the wait is over
     */
    public static CompletableFuture<Void> schedule(PrintWriter err, String what) {
        var over = new CompletableFuture<Void>();
        CompletableFuture.delayedExecutor(QUIET_SECONDS, TimeUnit.SECONDS).execute(() -> {
            if (!over.isDone()) {
                err.println("Waiting for " + what + " …");
            }
        });
        return over;
    }
}
