package org.gridspace.client;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a distributed lock asynchronously, and holds it until this object is closed or the client's session ends.
 * Neither waiting nor holding occupies a thread. The lock serves as a liveness signal: the next process in the queue
 * acquires it when the holder is gone. Thread-safe.
 */
@Internal
public final class StandingLock implements AutoCloseable {
    private final Session session;
    private final String name;
    private final CompletableFuture<Long> token = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final long sequence;

    private StandingLock(Session session, String name) {
        this.session = session;
        this.name = name;
        sequence = session.submit(
                number -> new Request.AcquireLock(number, name, Long.MAX_VALUE), 0, new AcquireReplySink());
    }

    /** Queues for the named lock and returns immediately. */
    public static StandingLock of(SpaceClient client, String name) {
        return new StandingLock(client.session(), name);
    }

    /**
     * Returns a future that completes with the fencing token, on any thread, when the lock is acquired. It fails if the
     * lock will never be acquired.
     */
    public CompletableFuture<Long> held() {
        return token.copy();
    }

    /** Withdraws the request, or releases the lock if it is held, without waiting. Idempotent. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        if (!token.completeExceptionally(new CancellationException("the lock request was cancelled"))) {
            token.thenAccept(this::release);
        } else if (sequence != 0) {
            session.withdraw(sequence);
        }
    }

    private void release(long granted) {
        session.submit(number -> new Request.ReleaseLock(number, name, granted), 0, ReplySink.NONE);
    }

    /** Receives the outcome of the lock request. */
    private final class AcquireReplySink implements ReplySink {
        @Override
        public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
            if (!(reply instanceof Reply.LockGranted granted)) {
                token.completeExceptionally(RefusalTranslator.toException(reply));
            } else if (!token.complete(granted.token())) {
                release(granted.token());
            }
            return true;
        }

        @Override
        public void failed(Exception problem) {
            token.completeExceptionally(problem);
        }
    }
}
