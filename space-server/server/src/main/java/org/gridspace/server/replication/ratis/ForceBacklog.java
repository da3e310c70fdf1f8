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
 * Bounds how many forced writes are still to come in {@code Durability.ASYNC}. Ratis queues one for each batch, however many wait
 * already, and waits for all of them when a segment of the log ends: at 8,000 batches and 3,600 forced writes a second that was many
 * seconds. Now the log's thread waits at most for {@value #MOST} of them. The queue isn't to be had from outside, so it is
 * looked up by name; in a version of Ratis without it nothing is bounded, and the log says so. Confined to the log's thread.
 */
public final class ForceBacklog implements StateMachine.DataApi {
    private static final Logger LOG = System.getLogger(ForceBacklog.class.getName());
    private static final int MOST = 256;
    private static final int STEP = 8;
    private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);

    private final Opened log;
    private final Deque<CompletableFuture<Void>> markers = new ArrayDeque<>();
    private @Nullable Executor queue;
    private boolean sought;
    private int count;

    /** Where the log comes from. */
    @FunctionalInterface
    public interface Opened {
        RaftServer.Division division() throws IOException;
    }

    public ForceBacklog(Opened log) {
        this.log = log;
    }

    /** Ratis waits for the result before it queues the next forced write. */
    @Override
    public CompletableFuture<Void> flush(long logIndex) {
        if (++count % STEP != 0) {
            return NOTHING;
        }
        if (!sought) {
            sought = true;
            queue = queue();
        }
        Executor known = queue;
        if (known == null) {
            return NOTHING;
        }
        var marker = new CompletableFuture<Void>();
        try {
            known.execute(() -> marker.complete(null));
        } catch (RejectedExecutionException e) {
            return NOTHING; // the log closes, and forces all of it
        }
        markers.add(marker);
        return markers.size() > MOST / STEP ? markers.remove() : NOTHING;
    }

    private @Nullable Executor queue() {
        try {
            Object worker = HiddenField.of(log.division().getRaftLog(), "fileLogWorker");
            return (Executor) HiddenField.of(worker, "flushExecutor");
        } catch (ReflectiveOperationException | IOException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "how many forced writes wait isn't known with this version of Ratis, and isn't bounded",
                    e);
            return null;
        }
    }
}
