package org.gridspace.server.replication.ratis;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of pending disk syncs under {@code Durability.ASYNC}. Ratis queues one sync per batch without a
 * limit, and waits for all of them at the end of a log segment, which takes many seconds if batches arrive faster than
 * the disk can sync. With this class, the log thread waits for at most {@value #MAX_PENDING_SYNCS} syncs. Ratis's sync
 * queue is private and is found by reflection; if a Ratis version lacks the queue, there is no limit and a warning is
 * logged. Confined to the log thread.
 */
public final class FsyncBacklogLimiter implements StateMachine.DataApi {
    private static final Logger LOG = System.getLogger(FsyncBacklogLimiter.class.getName());
    private static final int MAX_PENDING_SYNCS = 256;
    private static final int STEP = 8;
    private static final CompletableFuture<Void> COMPLETED = CompletableFuture.completedFuture(null);

    private final DivisionSupplier log;
    private final Deque<CompletableFuture<Void>> markers = new ArrayDeque<>();
    private @Nullable Executor queue;
    private boolean lookedUp;
    private int count;

    /** Supplies the Ratis division that owns the log. */
    @FunctionalInterface
    public interface DivisionSupplier {
        RaftServer.Division division() throws IOException;
    }

    public FsyncBacklogLimiter(DivisionSupplier log) {
        this.log = log;
    }

    /** Returns a future that Ratis waits for before it queues the next sync. */
    @Override
    public CompletableFuture<Void> flush(long logIndex) {
        if (++count % STEP != 0) {
            return COMPLETED;
        }
        if (!lookedUp) {
            lookedUp = true;
            queue = queue();
        }
        Executor known = queue;
        if (known == null) {
            return COMPLETED;
        }
        var marker = new CompletableFuture<Void>();
        try {
            known.execute(() -> marker.complete(null));
        } catch (RejectedExecutionException e) {
            return COMPLETED; // the log is closing and syncs everything anyway
        }
        markers.add(marker);
        return markers.size() > MAX_PENDING_SYNCS / STEP ? markers.remove() : COMPLETED;
    }

    private @Nullable Executor queue() {
        try {
            Object worker = PrivateFieldAccessor.of(log.division().getRaftLog(), "fileLogWorker");
            return (Executor) PrivateFieldAccessor.of(worker, "flushExecutor");
        } catch (ReflectiveOperationException | IOException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot limit pending disk syncs with this version of Ratis;"
                            + " writes may pause for seconds under load",
                    e);
            return null;
        }
    }
}
