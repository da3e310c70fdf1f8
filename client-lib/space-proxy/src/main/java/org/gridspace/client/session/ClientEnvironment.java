package org.gridspace.client.session;

import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;
import org.gridspace.vocabulary.DualClockTime;

/**
 * Provides a client with clocks, random numbers, threads and network access. Programs always use this class itself;
 * {@code gridspace verify} uses subclasses that simulate the environment. Thread-safe.
 */
public class ClientEnvironment {
    /** The real environment of this process. */
    static final ClientEnvironment REAL = new ClientEnvironment();

    private static final SecureRandom SECURE_RANDOM = new SecureRandom();

    private final EventMemoryBudget eventMemoryBudget = new EventMemoryBudget();

    /** Constructor for simulated environments. */
    protected ClientEnvironment() {}

    /** Returns whether this is the real environment rather than a simulated one. */
    public final boolean isReal() {
        return this == REAL;
    }

    /** Returns the time of a monotonic clock with an arbitrary origin, in nanoseconds. */
    public long nanoTime() {
        return System.nanoTime();
    }

    /** Returns the wall-clock time, in milliseconds since the epoch. */
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    /** Returns the current time on both the monotonic clock and the wall clock. */
    public final DualClockTime now() {
        return new DualClockTime(nanoTime(), currentTimeMillis());
    }

    /** Returns a cryptographically secure random number. */
    public long secureRandomLong() {
        return SECURE_RANDOM.nextLong();
    }

    /** Returns a random number from 0 (inclusive) to {@code bound} (exclusive), for use as jitter. */
    public long randomBelow(long bound) {
        return ThreadLocalRandom.current().nextLong(bound);
    }

    /** Creates a daemon thread without starting it. */
    public Thread thread(Runnable task, String name) {
        return DaemonThreads.create(name, task);
    }

    /**
     * Runs a task on another thread as soon as possible. The task, such as a listener call, may block for any length of
     * time.
     */
    public void run(Runnable task) {
        ListenerThreadPool.shared().run(task);
    }

    /** Like {@link #run}, but after the given delay. */
    public void runLater(Runnable task, long millis) {
        ListenerThreadPool.shared().runLater(task, millis);
    }

    /** Makes a simulation run a check of invariants after each of its events. The real environment never runs it. */
    public void checkAfterEachEvent(Runnable check) {}

    /** Returns the memory budget that all queued events in this environment share. */
    final EventMemoryBudget eventMemoryBudget() {
        return eventMemoryBudget;
    }

    /**
     * Parks the calling thread like {@link LockSupport#parkNanos(Object, long)}; {@link Long#MAX_VALUE} means no limit.
     */
    public void park(Object blocker, long nanos) {
        if (nanos == Long.MAX_VALUE) {
            LockSupport.park(blocker);
        } else {
            LockSupport.parkNanos(blocker, nanos);
        }
    }

    /** Wakes a thread that is blocked in {@link #park}, or makes its next call return immediately. */
    public void unpark(Thread thread) {
        LockSupport.unpark(thread);
    }

    /** Opens an unconnected socket channel. */
    public SocketChannel channel() throws IOException {
        return SelectorProvider.provider().openSocketChannel();
    }

    /** Opens a selector for the channels of this environment. */
    public Selector selector() throws IOException {
        return SelectorProvider.provider().openSelector();
    }

    /** Returns the timeouts that clients use. */
    public ClientConfig config() {
        return ClientConfig.ofProcess();
    }

    /**
     * Waits until another thread completes the future, for at most the given time; {@link Long#MAX_VALUE} means no
     * limit. Interrupts are ignored, and the interrupt flag is restored afterwards.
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
