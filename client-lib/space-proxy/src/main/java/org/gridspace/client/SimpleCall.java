package org.gridspace.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request that the space answers without waiting, and exposes the result as a future. Thread-safe.
 *
 * @param <R> the expected reply type
 * @param <T> the result type
 */
final class SimpleCall<R extends Reply, T> implements ReplySink {
    /** Computes the result from the reply and the wall-clock time at which the request was sent. */
    @FunctionalInterface
    interface ResultMapper<R, T> {
        T of(R reply, long sentAtMillis);
    }

    private final Class<R> expectedReply;
    private final ResultMapper<R, T> mapper;
    private final ReplyFuture<T> future = new ReplyFuture<>();
    private boolean awaited;

    SimpleCall(Class<R> expectedReply, ResultMapper<R, T> mapper) {
        this.expectedReply = expectedReply;
        this.mapper = mapper;
    }

    /** Creates a call that reports only success or failure. */
    @SuppressWarnings("NullAway") // null is the only value of Void
    static <R extends Reply> SimpleCall<R, Void> withoutResult(Class<R> expectedReply) {
        return new SimpleCall<>(expectedReply, (reply, sent) -> null);
    }

    /** Returns the future result. */
    CompletableFuture<T> future() {
        return future;
    }

    /**
     * Declares that the caller will immediately wait for the result in this session using {@link BlockingCalls}. Must be
     * called before {@link #send}.
     */
    SimpleCall<R, T> awaitedIn(Session session) {
        future.bindTo(session);
        awaited = true;
        return this;
    }

    /** Sends the request in the given session and returns the future result. */
    CompletableFuture<T> send(Session session, long bytes, LongFunction<Request> request) {
        future.bindTo(session);
        session.submit(request, bytes, this);
        return future;
    }

    @Override
    public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
        if (expectedReply.isInstance(reply)) {
            complete(expectedReply.cast(reply), sentAtMillis);
        } else {
            future.completeExceptionally(RefusalTranslator.toException(reply));
        }
        return true;
    }

    private void complete(R reply, long sentAtMillis) {
        try {
            future.complete(mapper.of(reply, sentAtMillis));
        } catch (RuntimeException e) { // malformed reply
            future.completeExceptionally(e);
        }
    }

    @Override
    public boolean isAwaited() {
        return awaited;
    }

    @Override
    public void failed(Exception problem) {
        future.completeExceptionally(problem);
    }
}
