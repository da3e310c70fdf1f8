package org.gridspace.worker.input;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A reference to an input that prevents its eviction. */
interface InputLoan {
    /**
     * Returns a future for the input's path. The future fails with an {@code IOException} if the input cannot be
     * fetched, and with a {@link WorkerFault} if this worker's disk or network is the cause.
     */
    CompletableFuture<Path> path();

    /** Returns a check whether the files are still as they were when {@link #path} completed. The check may block. */
    BooleanSupplier watchFiles();

    /** Releases the input. Must be called exactly once, even if the fetch failed. */
    void end();
}
