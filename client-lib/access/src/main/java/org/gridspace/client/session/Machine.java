package org.gridspace.client.session;

import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.vocabulary.Moment;
import org.jspecify.annotations.Nullable;

/**
 * What a client needs of the machine that it runs on: clocks, chance, threads that wait for one another, and the network. This one is the
 * real one, and the only one in a program; {@code gridspace verify} has simulated ones. Thread-safe.
 */
public class Machine {
    /** The one that this program runs on. */
    static final Machine REAL = new Machine();

    private static final SecureRandom SECRETS = new SecureRandom();

    private final EventRoom eventRoom = new EventRoom();

    /** For simulated ones. */
    protected Machine() {}

    /** Whether it is the one that this program runs on. */
    public final boolean isReal() {
        return this == REAL;
    }

    /** Nanoseconds of a clock that never jumps, from any origin. */
    public long nanoTime() {
        return System.nanoTime();
    }

    /** The wall clock, in milliseconds since 1970. */
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    /** Now, by both clocks. */
    public final Moment now() {
        return new Moment(nanoTime(), currentTimeMillis());
    }

    /** A number that nobody can guess. */
    public long secret() {
        return SECRETS.nextLong();
    }

    /** A number from 0, below {@code bound}, for what is to be spread. */
    public long below(long bound) {
        return ThreadLocalRandom.current().nextLong(bound);
    }

    /** A daemon thread, not started yet. */
    public Thread thread(Runnable task, String name) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Runs something that may take as long as it likes, such as a listener's call, on another thread, soon. */
    public void run(Runnable task) {
        EventThreads.shared().run(task);
    }

    /** As {@link #run}, after a while. */
    public void runLater(Runnable task, long millis) {
        EventThreads.shared().runLater(task, millis);
    }

    /** What all events that wait here have room in. */
    final EventRoom eventRoom() {
        return eventRoom;
    }

    /** Lets the calling thread wait as {@link LockSupport#parkNanos(Object, long)} does; {@link Long#MAX_VALUE} is for ever. */
    public void park(Object blocker, long nanos) {
        if (nanos == Long.MAX_VALUE) {
            LockSupport.park(blocker);
        } else {
            LockSupport.parkNanos(blocker, nanos);
        }
    }

    /** Lets a thread go on that waits in {@link #park}, or not wait there the next time. */
    public void unpark(Thread thread) {
        LockSupport.unpark(thread);
    }

    /** A channel that isn't connected yet. */
    public SocketChannel channel() throws IOException {
        return SelectorProvider.provider().openSocketChannel();
    }

    /** Who the client is to a space with keys; null if it has none. */
    public @Nullable Membership keys() {
        return isReal() ? Keys.ofProcess() : null;
    }

    /** What waits for channels. */
    public Selector selector() throws IOException {
        return SelectorProvider.provider().openSelector();
    }

    /** The times that clients keep to. */
    public ClientConfig config() {
        return ClientConfig.ofProcess();
    }

    /**
     * Waits for at most this long, {@link Long#MAX_VALUE} for ever, until a future is completed by another thread; however often the thread
     * is interrupted: the flag is set again afterwards.
     */
    public final void await(CompletableFuture<?> future, long nanos) {
        Thread me = Thread.currentThread();
        future.whenComplete((value, problem) -> unpark(me));
        long start = nanoTime();
        long left = nanos;
        boolean interrupted = false;
        while (!future.isDone() && left > 0) {
            park(future, left);
            interrupted |= Thread.interrupted();
            left = nanos == Long.MAX_VALUE ? nanos : nanos - (nanoTime() - start);
        }
        if (interrupted) {
            me.interrupt();
        }
    }
}
