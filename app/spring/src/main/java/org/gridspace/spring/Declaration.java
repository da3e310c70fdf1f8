package org.gridspace.spring;

import java.util.function.Function;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/** A consumer, schedule or limit that an application wants, and the consumer that runs for it at present. Thread-safe. */
final class Declaration implements EntryConsumer {
    private final String name;
    private final boolean isConsumer;
    private final Function<TypedSpace, @Nullable EntryConsumer> action;
    private @Nullable EntryConsumer running; // guarded by this, as are the other fields
    private @Nullable RuntimeException failure;
    private State state = State.STOPPED;
    private boolean isClosed;

    /** @param action returns null unless {@code isConsumer} */
    Declaration(String name, boolean isConsumer, Function<TypedSpace, @Nullable EntryConsumer> action) {
        this.name = name;
        this.isConsumer = isConsumer;
        this.action = action;
    }

    String name() {
        return name;
    }

    /** Marks this declaration as one that must be applied. */
    synchronized void request() {
        if (!isClosed && (state == State.STOPPED || state == State.FAILED)) {
            state = State.WAITING;
            running = null;
            failure = null;
            if (isConsumer) {
                var keeper = new Thread(this::keepAlive, "gridspace-keep-alive");
                keeper.setDaemon(false);
                keeper.start();
            }
        }
    }

    /** The threads of a consumer are daemons, so an application without a web server would exit as soon as it has started. */
    private void keepAlive() {
        try {
            EntryConsumer consumer;
            synchronized (this) {
                while (isPending()) {
                    wait();
                }
                consumer = running;
            }
            if (consumer != null) {
                consumer.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (GridException e) {
            return; // the consumer has logged its failure
        }
    }

    synchronized boolean isPending() {
        return state == State.WAITING;
    }

    /** Runs the action, and ends its consumer if this declaration was withdrawn in the meantime. */
    void apply(TypedSpace space) {
        EntryConsumer started = action.apply(space);
        synchronized (this) {
            if (isPending()) {
                state = State.RUNNING;
                running = started;
                notifyAll();
                return;
            }
        }
        if (started != null) {
            started.close();
        }
    }

    synchronized void fail(RuntimeException cause) {
        state = State.FAILED;
        failure = cause;
        notifyAll();
    }

    synchronized void throwIfFailed() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns the consumer that the caller must end, if there is one. */
    synchronized @Nullable EntryConsumer withdraw() {
        state = State.STOPPED;
        notifyAll();
        return running;
    }

    @Override
    public synchronized State state() {
        return running == null ? state : running.state();
    }

    @Override
    public void await() throws InterruptedException {
        EntryConsumer consumer;
        synchronized (this) {
            while (running == null && failure == null && !isClosed) {
                wait();
            }
            throwIfFailed();
            consumer = running;
        }
        if (consumer != null) {
            consumer.await();
        }
    }

    @Override
    public void close() {
        EntryConsumer consumer;
        synchronized (this) {
            isClosed = true;
            consumer = withdraw();
        }
        if (consumer != null) {
            consumer.close();
        }
    }
}
