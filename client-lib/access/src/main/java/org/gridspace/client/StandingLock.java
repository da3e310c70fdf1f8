package org.gridspace.client;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * A lock of a space that this process stands in line for, and then holds, without a thread of its own, until this is closed or the client's
 * session ends, by whatever way. So it is a sign of life: whoever stands in line behind it hears of its holder's end. Thread-safe.
 */
public final class StandingLock implements AutoCloseable {
    private final Session session;
    private final String name;
    private final CompletableFuture<Long> token = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final long sequence;

    private StandingLock(Session session, String name) {
        this.session = session;
        this.name = name;
        sequence = session.submit(number -> new Request.AcquireLock(number, name, Long.MAX_VALUE), 0, new Turn());
    }

    /** Stands in line; returns at once. */
    public static StandingLock of(SpaceClient client, String name) {
        return new StandingLock(client.session(), name);
    }

    /** Completed with the token when the lock is held, on any thread; fails if it never will be. */
    public CompletableFuture<Long> held() {
        return token.copy();
    }

    /** Leaves the line, or gives the lock back; doesn't wait. Harmless when repeated. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        if (!token.completeExceptionally(new CancellationException("nobody wants the lock any more"))) {
            token.thenAccept(this::release);
        } else if (sequence != 0) {
            session.withdraw(sequence);
        }
    }

    private void release(long granted) {
        session.submit(number -> new Request.ReleaseLock(number, name, granted), 0, ReplySink.NONE);
    }

    /** Hears how the wait ends. */
    private final class Turn implements ReplySink {
        @Override
        public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
            if (!(reply instanceof Reply.LockGranted granted)) {
                token.completeExceptionally(Refusals.problem(reply));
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
