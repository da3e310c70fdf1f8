package org.gridspace.grid.map;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Spliterator;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.gridspace.common.DaemonThreads;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * Reads a mapping's source on a thread of its own, so that the program gets results while the source waits. That thread
 * runs the source only while a demand is open. Thread-safe.
 */
public final class ThreadedSourceReader implements SourceReader {
    /** The time for which the mapping waits for a new batch before it turns to the results. */
    public static final long BRIEF_NANOS = 5_000_000;

    private static final long STOP_MILLIS = 100;

    private final Stream<?> stream;
    private final Spliterator<?> source;
    private final Runnable wakeMapping;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    @GuardedBy("this")
    private final ElementBuffer buffer;

    @GuardedBy("this")
    private @Nullable Thread thread;

    @GuardedBy("this")
    private long total;

    @GuardedBy("this")
    private long read;

    @GuardedBy("this")
    private boolean isDemanded;

    @GuardedBy("this")
    private boolean hasEnded;

    @GuardedBy("this")
    private boolean isStopped;

    @GuardedBy("this")
    private @Nullable Throwable failure;

    /** Unwinds the source's pipeline, which closes the inner streams of {@code flatMap}. */
    private static final class Stopped extends Error {
        private static final long serialVersionUID = 1L;

        Stopped() {
            super("the mapping has been closed", null, false, false);
        }
    }

    /** @param wakeMapping called when {@link #poll} may have elements to return; must not block */
    public ThreadedSourceReader(Stream<?> stream, Spliterator<?> source, ElementBuffer buffer, Runnable wakeMapping) {
        this.stream = stream;
        this.source = source;
        this.buffer = buffer;
        this.wakeMapping = wakeMapping;
        this.total = source.getExactSizeIfKnown();
    }

    /** Returns whether the source may wait, and another thread can read it without waiting for the calling thread. */
    public static boolean suits(Spliterator<?> source) {
        boolean isCollection = source.hasCharacteristics(Spliterator.SIZED)
                && source.getClass().getPackageName().equals("java.util");
        return !isCollection && !holdsLock();
    }

    /** Returns whether the calling thread is in a {@code synchronized} block or a static initializer. */
    private static boolean holdsLock() {
        try {
            long[] self = {Thread.currentThread().getId()};
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(self, true, false)[0];
            return info != null
                    && (info.getLockedMonitors().length > 0
                            || Stream.of(info.getStackTrace())
                                    .anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
        } catch (UnsupportedOperationException | LinkageError e) {
            return false; // this runtime does not tell
        }
    }

    @Override
    public synchronized void requireNoDeadlock() {
        ThreadInfo info;
        try {
            info = thread == null ? null : ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        } catch (LinkageError e) {
            return; // this runtime does not tell
        }
        if (info != null
                && info.getThreadState() != Thread.State.TIMED_WAITING
                && info.getLockOwnerId() == Thread.currentThread().getId()
                && !info.getLockInfo().getClassName().equals(getClass().getName())) {
            throw new IllegalStateException("the source of a mapping waits for a lock that the reader of its results"
                    + " holds; call stream() or outcomes() in a synchronized block, so that the same thread reads the"
                    + " source");
        }
    }

    private void readAll() {
        Throwable thrown = null;
        try {
            source.forEachRemaining(this::add);
        } catch (Throwable e) { // the mapping throws it after the earlier results
            thrown = e;
        }
        end(thrown);
    }

    private synchronized void end(@Nullable Throwable thrown) {
        hasEnded = true;
        failure = thrown;
        total = thrown == null ? read : total;
        signal();
    }

    private synchronized void add(@Nullable Object element) {
        awaitDemand();
        buffer.add(element);
        read++;
        if (buffer.count() == 1 || !buffer.wantsMore()) {
            signal();
        }
        awaitDemand();
    }

    private synchronized void signal() {
        notifyAll();
        wakeMapping.run();
    }

    private synchronized void awaitDemand() {
        while (!isStopped && !buffer.wantsMore()) {
            try {
                wait();
            } catch (InterruptedException e) {
                throw new CancellationException("the thread that reads the source of a mapping was interrupted");
            }
        }
        if (isStopped) {
            throw new Stopped();
        }
    }

    @Override
    public synchronized ElementBuffer.@Nullable Elements poll(ElementBuffer.Demand demand) {
        buffer.demand(demand);
        if (thread == null && !isStopped) {
            thread = DaemonThreads.start("gridspace-map-source", this::readAll);
        }
        notifyAll();
        if (!isDemanded) {
            awaitBriefly();
        }
        isDemanded = !hasEnded && buffer.wantsMore();
        return isDemanded ? null : buffer.take();
    }

    private synchronized void awaitBriefly() {
        long endNanos = System.nanoTime() + BRIEF_NANOS;
        try {
            while (!hasEnded && buffer.wantsMore() && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the mapping ends
        }
    }

    @Override
    public synchronized void unread(PackedValues values) {
        buffer.unread(values);
    }

    @Override
    public synchronized boolean isWaiting() {
        return isDemanded;
    }

    @Override
    public synchronized boolean hasPartialBatch() {
        return buffer.count() > 0;
    }

    @Override
    public synchronized long total() {
        return total;
    }

    @Override
    public synchronized @Nullable Throwable failure() {
        return failure;
    }

    /** Lets the thread end at the source's next element. Returns the thread, if it has started. */
    public synchronized @Nullable Thread stop() {
        isStopped = true;
        notifyAll();
        return thread;
    }

    /** Interrupts a source that is waiting, so that it takes no further element from a queue. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        Thread running = stop();
        if (running != null && (isBlockedInSource(running) || !endsSoon(running))) {
            running.interrupt();
            if (!endsSoon(running)) { // Closing ends a read from a socket, but a reader's lock would block this thread.
                DaemonThreads.start("gridspace-map-source-close", stream::close);
                return;
            }
        }
        stream.close();
    }

    private boolean isBlockedInSource(Thread running) {
        return isWaiting() && running.getState() != Thread.State.RUNNABLE;
    }

    private static boolean endsSoon(Thread running) {
        boolean isInterrupted = Thread.interrupted();
        try {
            running.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return !running.isAlive();
    }
}
