package org.gridspace.client;

import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Function;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/**
 * Connects one {@link Flow.Subscriber} to its own watch on a space, buffering entries until they are requested.
 * Thread-safe.
 */
final class WatchPublisher<T> implements Flow.Subscriber<T>, Flow.Subscription, TypedSpace.Listener<T> {
    private static final int MAX_BUFFERED_ENTRIES = 8_192;

    private final Flow.Subscriber<? super T> subscriber;
    /** Calls the subscriber on the thread that delivers an entry or requests more. */
    private final SubmissionPublisher<T> buffer = new SubmissionPublisher<>(Runnable::run, MAX_BUFFERED_ENTRIES);

    private Flow.@Nullable Subscription subscription;
    private TypedSpace.@Nullable Watch watch;
    private boolean terminated;

    private WatchPublisher(Flow.Subscriber<? super T> subscriber) {
        this.subscriber = subscriber;
    }

    /** Subscribes {@code subscriber} and starts a watch for it by calling {@code watching}. */
    static <T> void subscribe(
            Function<TypedSpace.Listener<T>, TypedSpace.Watch> watching, Flow.Subscriber<? super T> subscriber) {
        var one = new WatchPublisher<T>(subscriber);
        one.buffer.subscribe(one);
        try {
            one.watching(watching.apply(one));
        } catch (GridException e) {
            one.buffer.closeExceptionally(e);
        }
    }

    private void watching(TypedSpace.Watch begun) {
        synchronized (this) {
            watch = begun;
            if (!terminated) {
                return;
            }
        }
        begun.close();
    }

    private void end() {
        TypedSpace.Watch ending;
        synchronized (this) {
            terminated = true;
            ending = watch;
        }
        if (ending != null) {
            ending.close();
        }
    }

    // events from the space

    @Override
    public void found(T entry) {
        if (buffer.offer(entry, null) < 0) {
            missed(1);
        }
    }

    @Override
    public void missed(long entries) {
        end();
        buffer.closeExceptionally(new IllegalStateException("the subscriber missed " + entries
                + " entries that arrived faster than they were requested" + "; request more entries at a time"));
    }

    @Override
    public void ended(RuntimeException reason) {
        buffer.closeExceptionally(reason);
    }

    // signals to the subscriber

    @Override
    public void onSubscribe(Flow.Subscription inner) {
        subscription = inner;
        subscriber.onSubscribe(this);
    }

    @Override
    public void onNext(T entry) {
        subscriber.onNext(entry);
    }

    @Override
    public void onError(Throwable problem) {
        end();
        subscriber.onError(problem);
    }

    @Override
    public void onComplete() {
        subscriber.onComplete();
    }

    // calls from the subscriber

    @Override
    public void request(long entries) {
        Flow.Subscription inner = subscription;
        if (inner != null) {
            inner.request(entries);
        }
    }

    @Override
    public void cancel() {
        end();
        Flow.Subscription inner = subscription;
        if (inner != null) {
            inner.cancel();
        }
    }
}
