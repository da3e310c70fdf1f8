package org.gridspace.local.memorymodel.program;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs programs on a grid. The implementation is woven, and is therefore in another class loader than its caller. */
public interface Master extends AutoCloseable {
    /**
     * Starts a program in a new job, and returns its result. Cancelling the result ends the job.
     *
     * @param other the second master; null if the program needs none
     */
    CompletableFuture<Map<String, Long>> run(Program program, @Nullable Master other);

    /** Starts one thread of a program whose job belongs to another master, and returns the values that it reads. */
    CompletableFuture<Map<String, Long>> runThread(Program program, int thread, UUID job);

    @Override
    void close();
}
