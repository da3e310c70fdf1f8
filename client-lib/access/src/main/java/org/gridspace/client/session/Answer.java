package org.gridspace.client.session;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The future outcome of a request. A thread that has nothing else to do than to wait for it does so with {@link #await}, in which
 * it reads the connection itself if nobody else does. Thread-safe.
 *
 * @param <T> what it yields
 */
public final class Answer<T> extends CompletableFuture<T> {
    private volatile @Nullable Session session;
    private volatile @Nullable Thread waiting;

    /** The outcome of something that takes several requests in a session. */
    public static <T> Answer<T> to(Session session, CompletableFuture<T> outcome) {
        var answer = new Answer<T>();
        answer.of(session);
        outcome.whenComplete((value, problem) -> {
            if (problem == null) {
                answer.complete(value);
            } else {
                answer.completeExceptionally(problem);
            }
        });
        return answer;
    }

    /** Which session it is an answer of; until then {@link #await} does nothing. */
    public void of(Session asked) {
        session = asked;
    }

    /** Waits for the outcome, or does nothing if nobody was asked yet. */
    public void await() throws InterruptedException {
        Session asked = session;
        if (asked != null && !isDone()) {
            asked.reading().await(this, true, Long.MAX_VALUE);
        }
    }

    /** As {@link #await()}, for one that may be long in coming: others read the connection rather than this thread. */
    public void awaitPatiently() throws InterruptedException {
        Session asked = session;
        if (asked != null && !isDone()) {
            asked.reading().awaitPatiently(this);
        }
    }

    /** Waits for the outcome for at most this long, {@link Long#MAX_VALUE} for ever. */
    public void await(long nanos) throws InterruptedException {
        Session asked = session;
        if (asked != null && !isDone()) {
            asked.reading().await(this, true, nanos);
        }
    }

    /** Waits for the outcome however often the thread is interrupted; the interrupt flag is set again afterwards. */
    public void awaitUninterruptibly() {
        awaitUninterruptibly(Long.MAX_VALUE);
    }

    /** The same for at most this long, {@link Long#MAX_VALUE} for ever. */
    public void awaitUninterruptibly(long nanos) {
        Session asked = session;
        if (asked != null && !isDone()) {
            try {
                asked.reading().await(this, false, nanos);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Which thread is to be unparked by the outcome; set before it looks whether there is one. */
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
        Session asked = session;
        if (thread != null && asked != null && thread != Thread.currentThread()) {
            asked.reading().wake(thread);
        }
    }
}
