package org.gridspace.console.command;

import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Tells people what a command waits for, once that takes a while. Static functions. */
final class LongWait {
    private static final int QUIET_SECONDS = 6;

    private LongWait() {}

    /**
     * Says so a few seconds from now, unless the answer is there by then.
     *
     * @param what the rest of a sentence that begins with "Waiting for"
     * @return to be completed when there's nothing to wait for any more
     */
    static CompletableFuture<Void> begun(PrintWriter err, String what) {
        var over = new CompletableFuture<Void>();
        CompletableFuture.delayedExecutor(QUIET_SECONDS, TimeUnit.SECONDS).execute(() -> {
            if (!over.isDone()) {
                err.println("Waiting for " + what + " …");
            }
        });
        return over;
    }
}
