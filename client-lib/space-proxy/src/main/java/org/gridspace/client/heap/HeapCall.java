package org.gridspace.client.heap;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/** Tracks one request to a heap of shared objects until its reply arrives. Thread-safe. */
public final class HeapCall implements ReplySink {
    private final Session session;
    private final boolean awaited;
    private final ReplyFuture<Reply> reply = new ReplyFuture<>();

    /**
     * Creates a call.
     *
     * @param awaited whether the calling thread will immediately wait for the {@link #outcome}
     */
    public HeapCall(Session session, boolean awaited) {
        this.session = session;
        this.awaited = awaited;
        reply.bindTo(session);
    }

    /** Implements {@code SpaceClient.readHeap}. */
    public static CompletableFuture<Reply> start(Session session, HeapReading reading) {
        var call = new HeapCall(session, false);
        session.submit(number -> new HeapRequest.ReadHeap(number, reading), 0, call);
        return call.reply.exceptionally(
                problem -> new Reply.Refused(0, Refusal.UNREACHABLE, String.valueOf(problem.getMessage())));
    }

    /**
     * Waits for the reply. An interrupt withdraws the request, and the interrupt status is restored afterwards.
     *
     * @param sequence the request's sequence number, or 0 if the request cannot be withdrawn
     * @param mayTakeLong whether the reply may take a long time
     * @return the reply, or the exception that explains why there is none
     */
    public Object outcome(long sequence, boolean mayTakeLong) {
        boolean interrupted = false;
        if (sequence != 0) {
            try {
                if (mayTakeLong) {
                    reply.awaitLongPoll();
                } else {
                    reply.await();
                }
            } catch (InterruptedException e) {
                interrupted = true;
                session.withdraw(sequence);
            }
        }
        reply.awaitUninterruptibly();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            return reply.join();
        } catch (CompletionException e) {
            return e.getCause() == null ? e : e.getCause();
        }
    }

    @Override
    public boolean answered(Reply outcome, @Nullable EntryType type, long sentAtMillis) {
        reply.complete(outcome);
        return true;
    }

    @Override
    public boolean isAwaited() {
        return awaited;
    }

    @Override
    public void failed(Exception problem) {
        reply.completeExceptionally(problem);
    }
}
