package org.gridspace.client.session;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A future for the outcome of a request to a space. A thread that only needs to wait should call {@link #await}, which
 * reads the connection on the calling thread if no other thread is reading it. Thread-safe.
 *
 * @param <T> the type of the result
 */
public final class ReplyFuture<T> extends CompletableFuture<T> {
    private volatile @Nullable Session session;
    private volatile @Nullable Thread waiting;

    /**
     * Returns a future that completes with the outcome of an operation that consists of several requests in the given
     * session.
     */
    public static <T> ReplyFuture<T> wrap(Session session, CompletableFuture<T> outcome) {
        var answer = new ReplyFuture<T>();
        answer.bindTo(session);
        outcome.whenComplete((value, problem) -> {
            if (problem == null) {
                answer.complete(value);
            } else {
                answer.completeExceptionally(problem);
            }
        });
        return answer;
    }

    /**
     * Binds this future to the session in which the request is sent. Until then, {@link #await} returns immediately.
     */
    public void bindTo(Session boundSession) {
        session = boundSession;
    }

    /** Waits for the outcome. Returns immediately if this future is not yet bound to a session. */
    public void await() throws InterruptedException {
        Session boundSession = session;
        if (boundSession != null && !isDone()) {
            boundSession.reader().await(this, true, Long.MAX_VALUE);
        }
    }

    /**
     * Like {@link #await()}, but for a reply that may take a long time. The calling thread reads the connection only
     * when no other thread is using it.
     */
    public void awaitLongPoll() throws InterruptedException {
        Session boundSession = session;
        if (boundSession != null && !isDone()) {
            boundSession.reader().awaitLongPoll(this);
        }
    }

    /** Waits for the outcome for at most the given time; {@link Long#MAX_VALUE} means no limit. */
    public void await(long nanos) throws InterruptedException {
        Session boundSession = session;
        if (boundSession != null && !isDone()) {
            boundSession.reader().await(this, true, nanos);
        }
    }

    /** Waits for the outcome, ignoring interrupts. The interrupt flag is restored afterwards. */
    public void awaitUninterruptibly() {
        awaitUninterruptibly(Long.MAX_VALUE);
    }

    /**
     * Like {@link #awaitUninterruptibly()}, but waits for at most the given time; {@link Long#MAX_VALUE} means no
     * limit.
     */
    public void awaitUninterruptibly(long nanos) {
        Session boundSession = session;
        if (boundSession != null && !isDone()) {
            try {
                boundSession.reader().await(this, false, nanos);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Sets the thread to unpark on completion. The thread must call this method before it checks for completion. */
    void awaitedBy(Thread thread) {
        waiting = thread;
    }

    @Override
    public boolean complete(T value) {
        boolean first = super.complete(value);
        wake();
        return first;
    }

    @Override
    public boolean completeExceptionally(Throwable problem) {
        boolean first = super.completeExceptionally(problem);
        wake();
        return first;
    }

    private void wake() {
        Thread thread = waiting;
        Session boundSession = session;
        if (thread != null && boundSession != null && thread != Thread.currentThread()) {
            boundSession.reader().wake(thread);
        }
    }
}
